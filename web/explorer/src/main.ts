import { mount } from 'svelte';
import App from './App.svelte';
import { follow } from './trust';
import '../../shared/app.css';
import { keepPage } from '../../shared/worker';

const target = document.getElementById('app');
if (target === null) {
  throw new Error('index.html has an element with the id "app"');
}
// The signed head is on its way while the page is drawn, so that the first row need not wait for it.
void follow();
mount(App, { target });
keepPage('index');
