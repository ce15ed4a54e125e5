import { start } from '../../shared/start';
import { takeTokenFromAddress } from './access';
import App from './App.svelte';
import { follow } from './trust';

takeTokenFromAddress();

// Request the checkpoint before rendering, so that the first row can be verified sooner.
void follow();
start(App, 'index');
