import {findInstalledProgram} from './installed.ts'

export const firefoxPath = findInstalledProgram('firefox-esr')

/** Turns off telemetry, updates and connectivity checks, so that Firefox contacts nothing but the test's server. */
const quietPreferences = {
  'app.normandy.enabled': false,
  'app.update.auto': false,
  'app.update.disabledForTesting': true,
  'browser.region.network.url': '',
  'browser.safebrowsing.downloads.enabled': false,
  'browser.safebrowsing.malware.enabled': false,
  'browser.safebrowsing.phishing.enabled': false,
  'browser.search.update': false,
  'datareporting.healthreport.uploadEnabled': false,
  'datareporting.policy.dataSubmissionEnabled': false,
  'datareporting.usage.uploadEnabled': false,
  'dom.push.connection.enabled': false,
  'extensions.systemAddon.update.enabled': false,
  'extensions.update.enabled': false,
  'media.gmp-manager.updateEnabled': false,
  'network.captive-portal-service.enabled': false,
  'network.connectivity-service.enabled': false,
  'network.trr.mode': 5,
  'toolkit.telemetry.enabled': false,
  'toolkit.telemetry.unified': false,
}

/** Starts Debian's Firefox ESR. Playwright drives only its own build of Firefox, so Puppeteer drives this one. */
export async function launchFirefox() {
  const {launch} = await import('puppeteer-core')
  return launch({
    browser: 'firefox',
    executablePath: firefoxPath ?? '',
    extraPrefsFirefox: {...quietPreferences, 'intl.accept_languages': 'th'},
    defaultViewport: {width: 1280, height: 800},
    timeout: 120_000,
  })
}
