import {chromium} from 'playwright-core'
import {installed} from './installed.ts'

const quiet = ['--disable-background-networking', '--disable-component-update', '--disable-sync', '--disable-gpu']

/** The shell draws the same pages as the whole browser, with less work. */
const executablePath = installed('chromium-headless-shell') ?? installed('chromium') ?? ''

export const launchChromium = (...args: string[]) =>
  chromium.launch({executablePath, args: ['--no-sandbox', ...quiet, ...args]})
