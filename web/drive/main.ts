import { start } from '../shared/start';
import { startAccount } from './account/session';
import App from './App.svelte';
import { driver } from './driver.svelte';

start(App, 'drive');
startAccount();
driver.start();
