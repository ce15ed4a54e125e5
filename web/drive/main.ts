import { start } from '../shared/start';
import App from './App.svelte';
import { driver } from './driver.svelte';

start(App, 'drive');
driver.start();
