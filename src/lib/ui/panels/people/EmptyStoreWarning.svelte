<!-- Stands at a button that removes many, if the cluster cannot carry its store into the next epoch. -->
<p class="tone-fail">
  Without their seats, the cluster starts again with an empty store. You cannot undo that.
</p>
