<script lang="ts">
  import { protocolNamed } from '#protocols/registry.ts';
  import GamePage from '#ui/base/site/GamePage.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { SimulatedBanksModel } from './simulated-model.svelte.ts';
  import SimulatedBanksView from './SimulatedBanksView.svelte';
  import ProtocolChoices from './ProtocolChoices.svelte';
  import type { BankProtocolName } from './view.ts';

  let protocols = $state<[BankProtocolName, BankProtocolName]>(['raft', 'raft']);

  async function open(
    first: BankProtocolName,
    second: BankProtocolName,
  ): Promise<SimulatedBanksModel> {
    const loading = [protocolNamed(first).harness(), protocolNamed(second).harness()] as const;
    return new SimulatedBanksModel(await Promise.all(loading), Math.floor(Math.random() * 2 ** 30));
  }
</script>

<GamePage
  title="Two banks"
  lead="Each bank is its own cluster. Move money between them, as Spanner and CockroachDB do between shards."
  game={open(protocols[0], protocols[1])}
>
  {#snippet table(game)}<SimulatedBanksView model={game} />{/snippet}
  {#snippet choices()}<ProtocolChoices bind:chosen={protocols} />{/snippet}
  {#snippet about()}
    <Text
      value="Both clusters are simulated in this page; another protocol starts the step again. In
      Spanner and CockroachDB a server coordinates a transfer. Here the payer’s phone does, so that
      you can stop it. To play with at least four others,"
    /> <a href="#/rooms">start a room</a>
    <Text value="and press" />
    <em>Two banks</em>
    <Text value="in its lobby." />
  {/snippet}
</GamePage>
