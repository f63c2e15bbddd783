// Embeds Raftarium in another web page:
//
//   <script src="https://where-it-is/embed.js"></script>
//   <raftarium-view link="#leader-crash&at=300ms" picture="before.svg"></raftarium-view>
//
// The image is shown until it is clicked; without one the program loads immediately. send() takes
// a script command and returns the same reply as `raftarium drive`:
//
//   const view = document.querySelector('raftarium-view');
//   const {ok, events} = await view.send('crash S1');
//   view.addEventListener('did', event => console.log(event.detail.did, event.detail.said));
'use strict';
{
  const home = new URL('index.html', document.currentScript.src);
  const origin = home.protocol === 'file:' ? '*' : home.origin;

  customElements.define('raftarium-view', class extends HTMLElement {
    #frame = null;
    #ready = null;
    #waiting = [];

    connectedCallback() {
      this.style.display ||= 'block';
      const picture = this.getAttribute('picture');
      if (!picture) return this.open();
      const button = document.createElement('button');
      button.title = this.title || 'Raftarium';
      button.style = 'all:unset;cursor:pointer;display:block;width:100%;height:100%;' +
          `background:center/contain no-repeat url("${encodeURI(picture)}")`;
      button.onclick = () => this.open();
      this.replaceChildren(button);
    }

    // Replaces the image with the program. Resolves when the program accepts commands.
    open() {
      if (this.#ready) return this.#ready;
      this.#frame = document.createElement('iframe');
      this.#frame.src = new URL(this.getAttribute('link') || '', home);
      this.#frame.allow = 'fullscreen; clipboard-write';
      this.#frame.style = 'border:0;width:100%;height:100%';
      this.#ready = new Promise(resolve => {
        window.addEventListener('message', ({source, data}) => {
          if (source !== this.#frame.contentWindow || !data.raftarium) return;
          const {ready, answer} = data.raftarium;
          if (ready) return resolve();
          if (answer) return this.#waiting.shift()?.(answer);
          this.dispatchEvent(new CustomEvent('did', {detail: data.raftarium}));
        });
      });
      this.replaceChildren(this.#frame);
      return this.#ready;
    }

    async send(line) {
      await this.open();
      return new Promise(resolve => {
        this.#waiting.push(resolve);
        this.#frame.contentWindow.postMessage({raftarium: line}, origin);
      });
    }
  });
}
