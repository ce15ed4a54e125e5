import { start } from '../shared/start';
import { startAccount } from './account/session';
import App from './App.svelte';
import { ignoreStrayTaps } from './doubleTap';
import { driver } from './driver.svelte';
import { trips } from './trips/store.svelte';

start(App, 'drive');
ignoreStrayTaps();
startAccount();
trips.start();
driver.start();
