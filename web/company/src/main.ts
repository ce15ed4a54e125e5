import { start } from '../../shared/start';
import App from './App.svelte';
import './company.css';

start(App, 'company');
