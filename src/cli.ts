// `npm run -s mukda -- <command>`: what an administrator or a program does without a browser.
import './app/cli/run.ts'
