// Takes files that are dropped anywhere on the chat page. The browser would otherwise leave the page to show them.

/**
 * @param {HTMLElement} target Is marked while files are dragged over the page.
 * @param {(files: FileList) => void} add Gets those that the room view has not taken itself.
 */
export function offerDrop(target, add) {
  document.addEventListener('dragover', event => {
    if (!event.dataTransfer?.types.includes('Files')) return;
    event.preventDefault();
    target.classList.add('drop-target');
  });
  document.addEventListener('dragleave', () => target.classList.remove('drop-target'));
  document.addEventListener('drop', event => {
    target.classList.remove('drop-target');
    if (event.defaultPrevented || !event.dataTransfer?.files.length) return;
    event.preventDefault();
    add(event.dataTransfer.files);
  });
}
