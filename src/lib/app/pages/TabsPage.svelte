<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { goto } from '$app/navigation';
  import DemoCards from '#ui/screens/entry/DemoCards.svelte';
  import EntryProblem from '#ui/screens/entry/EntryProblem.svelte';
  import DocumentTitle from '#ui/base/site/DocumentTitle.svelte';
  import NoticePage from '#ui/base/site/NoticePage.svelte';
  import Page from '#ui/base/site/Page.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { getAppContext } from '#app/shell/app-context.ts';
  import { InvitedTab } from '#app/tabs/invited-tab.svelte.ts';
  import { isOwnTicket } from '#app/tabs/open-tab.ts';
  import { demoActionsOf, prefetchRoom } from './demo-actions.ts';
  import NoNewTabs from './NoNewTabs.svelte';
  import StartingReplicas from './StartingReplicas.svelte';

  /** The page of a demo's tab until it has entered its room. `ticket` is empty in the tab that started the demo. */
  const { ticket }: { readonly ticket: string } = $props();
  const appContext = getAppContext();
  const app = $derived(appContext.app);
  let invited = $state.raw<InvitedTab | null>(null);
  const hasReplacedOpener = $derived(isOwnTicket(ticket));

  onMount(prefetchRoom);
  $effect(() => {
    if (!app || ticket === '' || hasReplacedOpener) return;
    const tab = untrack(() => new InvitedTab(app, ticket));
    invited = tab;
    return () => tab.close();
  });

  // If WebRTC cannot connect, close this tab so that the first tab shows again. The browser may refuse.
  $effect(() => {
    if (invited?.state === 'noPath') window.close();
  });

  const isOnItsWay = $derived.by(() => {
    if (!app || app.busy || app.place.at !== 'home') return true;
    return ticket !== '' && invited?.state !== 'unknown';
  });
  const problem = $derived(app?.problem || invited?.problem || '');
</script>

{#if hasReplacedOpener}
  <NoNewTabs />
{:else if app?.place.at === 'notice'}
  <NoticePage
    kind={app.place.notice}
    detail={app.place.detail}
    onChoose={() => void goto('#/rooms')}
  />
{:else if invited?.state === 'noPath'}
  <Page title="The cluster runs in the first tab" section="rooms">
    <p>
      <Text
        value="WebRTC finds no path between the tabs of this browser. You can close this one."
      />
    </p>
  </Page>
{:else if problem !== ''}
  <Page title="The room does not open" section="rooms">
    <div class="stack loose">
      <p class="tone-fail" role="alert">
        <EntryProblem text={problem} offersCheck={app?.waitsForOwnServer ?? false} />
      </p>
      <p><a class="button" href="#/rooms">Back to the rooms</a></p>
    </div>
  </Page>
{:else if isOnItsWay}
  <DocumentTitle title="Starting the replicas" />
  <StartingReplicas
    step={app?.busy ? 'entering' : 'loading'}
    isOpenerSilent={app?.tabs.opener.isSilent ?? false}
  />
{:else}
  <Page
    title="This tab has no room"
    section="rooms"
    lead="Its address worked only once, and only in the browser that made it. You can start a new cluster here."
  >
    <DemoCards actions={demoActionsOf(appContext)} busy={false} />
  </Page>
{/if}
