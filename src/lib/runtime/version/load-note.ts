/** A note about the page's own files. It needs neither Svelte nor a style sheet, because those may be what is missing. */

const style = `position:fixed;inset:8px 8px auto;z-index:40;box-sizing:border-box;max-width:640px;margin:auto;
padding:12px 16px;font:17px/1.45 system-ui,sans-serif;color:var(--ink,CanvasText);background:var(--unknown-wash,Canvas);
border:1px solid var(--unknown,GrayText);border-radius:10px;pointer-events:none`;

/** Shows `title` and `text` above the page. Returns the note's element. */
export function showLoadNote(title: string, text: string): HTMLElement {
  const note = document.createElement('p');
  const heading = document.createElement('strong');
  heading.textContent = title;
  note.setAttribute('role', 'alert');
  note.style.cssText = style;
  note.append(heading, document.createElement('br'), text);
  return document.body.appendChild(note);
}
