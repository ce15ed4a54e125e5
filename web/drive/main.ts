import { start } from '../shared/start';
import { startAccount } from './account/session';
import App from './App.svelte';
import { driver } from './driver.svelte';
import { trips } from './trips/store.svelte';

start(App, 'drive');
startAccount();
trips.start();
driver.start();
