import {chromium} from 'playwright-core'
import {installed} from './installed.ts'

const quiet = ['--disable-background-networking', '--disable-component-update', '--disable-sync', '--disable-gpu']

/** Prefers Chromium's headless shell, which renders the same pages as the full browser at lower cost. */
const executablePath = installed('chromium-headless-shell') ?? installed('chromium') ?? ''

export const launchChromium = (...args: string[]) =>
  chromium.launch({executablePath, args: ['--no-sandbox', ...quiet, ...args]})
