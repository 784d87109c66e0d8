// Turns a User-Agent header into a device name that people recognise.
import type {Message} from '#lib'

const browsers: [RegExp, string][] = [
  [/\bLine\//, 'LINE'],
  [/\bEdgA?\//, 'Edge'],
  [/\bOPR\//, 'Opera'],
  [/\bSamsungBrowser\//, 'Samsung Internet'],
  [/\b(Firefox|FxiOS)\//, 'Firefox'],
  [/\b(Chrome|CriOS)\//, 'Chrome'],
  [/\bSafari\//, 'Safari'],
]

const systems: [RegExp, string][] = [
  [/\bWindows\b/, 'Windows'],
  [/\b(iPhone|iPad)\b/, 'iOS'],
  [/\bAndroid\b/, 'Android'],
  [/\bCrOS\b/, 'ChromeOS'],
  [/\bMac OS X\b/, 'macOS'],
  [/\bLinux\b/, 'Linux'],
]

const findMatchingName = (agent: string, among: [RegExp, string][]) =>
  among.find(([pattern]) => pattern.test(agent))?.[1]

/**
 * Describes a User-Agent header as a message such as 'Chrome on Windows'. A client that is not a known browser gets a
 * generic label.
 */
export function describeDevice(agent: string | null): Message {
  const browser = findMatchingName(agent ?? '', browsers)
  const system = findMatchingName(agent ?? '', systems)
  if (browser && system) return {key: 'identity.device.on', values: {browser, system}}
  if (browser) return {key: 'identity.device.only', values: {name: browser}}
  return {key: 'identity.device.unknown'}
}
