<script lang="ts">
  import { protocolNamed, type ProtocolName } from '#protocols/registry.ts';
  import SegmentedControl from '#ui/base/kit/controls/SegmentedControl.svelte';
  import Explained from '#ui/base/kit/glossary/Explained.svelte';
  import { setGlossarySubject } from '#ui/base/kit/glossary/subject-context.ts';
  import { printerDictionary } from './glossary.ts';
  import GamePage from '#ui/base/site/GamePage.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { SimulatedPrinterModel } from './simulated-model.svelte.ts';
  import SimulatedPrinterView from './SimulatedPrinterView.svelte';

  /** The printer's single-player page. Its programs work unchanged with any protocol that has a log. */
  const offered: readonly ProtocolName[] = ['raft', 'zab', 'pbft'];
  let protocol = $state<ProtocolName>('raft');
  setGlossarySubject(() => printerDictionary);

  async function open(name: ProtocolName): Promise<SimulatedPrinterModel> {
    const harness = await protocolNamed(name).harness();
    const seed = Math.floor(Math.random() * 2 ** 30);
    return new SimulatedPrinterModel(harness, { guard: 'lock', waitsAtRandom: true }, seed);
  }
</script>

<GamePage
  title="The printer"
  lead="Four people share one printer, and a lock says whose turn it is. Can you still mix two pages?"
  game={open(protocol)}
>
  {#snippet table(model)}<SimulatedPrinterView {model} />{/snippet}
  {#snippet choices()}
    <span class="soft">Simulated in this page, under</span>
    <div translate="no">
      <SegmentedControl
        label="Protocol"
        options={offered.map((name) => protocolNamed(name).title)}
        chosen={offered.indexOf(protocol)}
        onChoose={(i) => (protocol = offered[i] ?? protocol)}
      />
    </div>
  {/snippet}
  {#snippet about()}
    <Explained
      text="The lock is one key, and each change of it is a cas, as in Kubernetes. A ticket is what others call a fencing token. In etcd the cluster ends a lease, and in ZooKeeper a session; here the waiter does."
    />
    <Text value="The lessons" /> <a href="#/lessons/who-has-the-printer">Who has the printer?</a>
    <Text value="and" />
    <a href="#/lessons/who-is-here">Who is here?</a>
    <Text value="go through it step by step. In" />
    <a href="#/rooms">a room</a><Text value=", everybody prints from their own phone." />
  {/snippet}
</GamePage>
