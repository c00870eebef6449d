/** The entry of `embed.html`. Nothing that it imports can enter a room or open a seat: `tests/app/embed` checks that. */
import '#ui/base/kit/styles/index.css';
import { mount } from 'svelte';
import { guardDoublePresses } from '#ui/base/kit/double-press.ts';
import Embed from './Embed.svelte';
import { allowWorkersInSandbox, preventFocusStealing } from './iframe-patches.ts';

preventFocusStealing();
allowWorkersInSandbox();
guardDoublePresses();
document.querySelector('#loading')?.remove();
mount(Embed, { target: document.body });
