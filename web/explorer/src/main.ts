import { start } from '../../shared/start';
import { takeTokenFromAddress } from './access';
import App from './App.svelte';
import { readCompanies } from './load.svelte';
import { follow } from './trust';

takeTokenFromAddress();

// Request the checkpoint before rendering, so that the first row can be verified sooner.
void follow();
// Most other requests wait for this response.
readCompanies().catch(() => {});
start(App, 'index');
