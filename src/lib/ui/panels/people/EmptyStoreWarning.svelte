<!-- A warning beside a bulk-removal button, shown if the cluster could not carry its store into the next epoch. -->
<p class="tone-fail">
  Without their seats, the cluster starts again with an empty store. You cannot undo that.
</p>
