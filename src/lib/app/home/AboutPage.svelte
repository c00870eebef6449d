<script lang="ts">
  import Page from '#ui/base/site/Page.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  const sections = [
    {
      title: 'What is real',
      items: [
        [
          'Faults',
          'Nothing in a room is faked. A crash ends the replica’s program, and a cut link drops its messages.',
        ],
        [
          'Disks',
          'A committed entry was reported as stored by as many disks as the screen says. You can set a disk to lie. It then reports writes that it has not stored, and a crash really loses them.',
        ],
        [
          'The others',
          'You see other replicas as they report themselves to your tab. When their reports stop, the screen says so.',
        ],
        [
          'Alone',
          'Without a room, the same code runs in a simulator. Its clocks, disks, links and signatures are simulated.',
        ],
      ],
    },
    {
      title: 'What is missing',
      items: [
        [
          'Other protocols',
          'Synod has no EPaxos, no protocol that orders a graph of blocks, and no proof of work.',
        ],
        [
          'Keys without a dealer',
          'For the common coin and HoneyBadger, the tab that starts the cluster deals the keys. It could foresee the coins, and read the batches.',
        ],
        [
          'Some networks',
          'In a room without our server, devices that cannot reach each other stay unconnected, unless you name a TURN server.',
        ],
        [
          'Other languages',
          'Synod is written in English. Your browser’s translator can translate it.',
        ],
      ],
    },
    {
      title: 'What is kept about you',
      items: [
        [
          'In this browser',
          'It keeps the name that you last gave, your settings, and your progress in the lessons. For each of your seats it keeps a key, the replica’s disk and what it knows of the room. Your private keys never leave it.',
        ],
        [
          'For use offline',
          'The browser keeps a copy of Synod’s own files, if the page came by https or from this device. The copy holds nothing about you.',
        ],
        [
          'In a room',
          'The others get your name and your commands, and their browsers keep them. A direct link also shows them your network address.',
        ],
        [
          'On the server',
          'It sees names, network addresses, and who meets whom. It cannot read the messages that it relays. There are no accounts and no cookies.',
        ],
        [
          'Other servers',
          'A room with other devices may use a PeerServer and STUN servers, which see your network address. A demo contacts none until you add a phone, and names them first.',
        ],
        [
          'Forget me',
          'The button at the foot of this page deletes what this browser keeps. A seat that a tab still uses stays, and so does the copy of the files while you are offline.',
        ],
      ],
    },
  ] as const;
</script>

<Page
  title="About Synod"
  lead="A playground for distributed consensus, in which each browser tab is a real replica."
>
  {#each sections as { title, items } (title)}
    <section>
      <h2><Text value={title} /></h2>
      <dl>
        {#each items as [name, text] (name)}
          <div>
            <dt><Text value={name} /></dt>
            <dd class="soft"><Text value={text} /></dd>
          </div>
        {/each}
      </dl>
    </section>
  {/each}
  <section>
    <h2><Text value="Security" /></h2>
    <p><a href="#/guides/security">What a guest, a stranger and the server can do</a></p>
  </section>
  <section>
    <h2><Text value="Licence" /></h2>
    <p>
      <a href="licences.txt" rel="external">Our licence, and those of the libraries</a>
    </p>
  </section>
</Page>

<style>
  section {
    display: grid;
    grid-template-columns: 16rem minmax(0, 1fr);
    gap: var(--s4) var(--s5);
    padding-block: var(--s5);
    border-top: 1px solid var(--line);
  }

  h2 {
    font-size: 1.25rem;
  }

  dl {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 20rem), 1fr));
    gap: var(--s4) var(--s6);
  }

  dt {
    font-weight: var(--semibold);
  }

  @media (--narrow) {
    section {
      grid-template-columns: minmax(0, 1fr);
    }
  }
</style>
