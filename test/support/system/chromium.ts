import {chromium} from 'playwright-core'
import {findInstalledProgram} from './installed.ts'

const quiet = ['--disable-background-networking', '--disable-component-update', '--disable-sync', '--disable-gpu']

/** Prefers Chromium's headless shell, which renders the same pages as the full browser at lower cost. */
const executablePath = findInstalledProgram('chromium-headless-shell') ?? findInstalledProgram('chromium') ?? ''

export const launchChromium = (...args: string[]) =>
  chromium.launch({executablePath, args: ['--no-sandbox', ...quiet, ...args]})
