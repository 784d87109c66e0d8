// The one list of supported browsers, and what MDN's compatibility data says about them.
import {createRequire} from 'node:module'
import type {CompatData, Identifier, SimpleSupportStatement} from '@mdn/browser-compat-data'

/** The oldest supported version of each browser, under the name that MDN uses for the browser. */
export const supportedBrowsers = {safari: '15.4', safari_ios: '15.4', chrome: '109', firefox: '128'} as const

export type SupportedBrowser = keyof typeof supportedBrowsers

export const browserNames = Object.keys(supportedBrowsers) as SupportedBrowser[]

const compatData: CompatData = createRequire(import.meta.url)('@mdn/browser-compat-data')

/** Returns the feature with a dotted MDN key such as `css.properties.mask-image`, if MDN knows it. */
export const findFeature = (key: string): Identifier | undefined =>
  key.split('.').reduce<Identifier | undefined>(
    (parent, name) => {
      return parent && Object.hasOwn(parent, name) ? parent[name] : undefined
    },
    compatData as unknown as Identifier,
  )

const isAtMost = (version: string | false | undefined, limit: string): boolean =>
  typeof version === 'string' && version.replace('≤', '').localeCompare(limit, 'en', {numeric: true}) <= 0

/** Whether a browser has the feature in this version. A partial implementation counts, and one behind a flag does not. */
export function hasFeature(key: string, browser: SupportedBrowser, version: string, prefix?: string): boolean {
  const statements: SimpleSupportStatement[] = [findFeature(key)?.__compat?.support[browser] ?? []].flat()
  return statements.some(
    (statement) =>
      !statement.flags &&
      !statement.alternative_name &&
      statement.prefix === prefix &&
      isAtMost(statement.version_added, version) &&
      !isAtMost(statement.version_removed, version),
  )
}

/**
 * Lists the supported browsers whose oldest version lacks a feature. The list is empty for a key that MDN does not know.
 * @param prefix A vendor prefix with which the feature is also written, such as `-webkit-`.
 */
export function listBrowsersWithout(key: string, prefix?: string): SupportedBrowser[] {
  if (!findFeature(key)?.__compat) return []
  const has = (browser: SupportedBrowser, each?: string) => hasFeature(key, browser, supportedBrowsers[browser], each)
  return browserNames.filter((browser) => !has(browser) && !has(browser, prefix))
}

export const isUnsupported = (key: string): boolean => listBrowsersWithout(key).length > 0

/** Lists the names of a feature's members or subfeatures. */
export const listSubfeatures = (key: string): string[] =>
  Object.keys(findFeature(key) ?? {}).filter((name) => name !== '__compat')

/** The MDN key that dates a global. `Iterator` counts as old in MDN, but only its constructor made it a global. */
export const globalKey = (name: string): string =>
  [`javascript.builtins.${name}.${name}`, `javascript.builtins.${name}`].find(findFeature) ?? `api.${name}`
