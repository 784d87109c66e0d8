// Checks that every page must pass, for every user and screen size.
import {readFileSync} from 'node:fs'
import {fileURLToPath} from 'node:url'
import type {Page} from 'playwright-core'

const source = readFileSync(fileURLToPath(import.meta.resolve('axe-core/axe.min.js')), 'utf8')

type Violation = {id: string; help: string; nodes: {html: string; failureSummary: string}[]}

/**
 * Runs axe-core and returns the page's accessibility violations, each as `rule: summary: element`.
 * @param within A selector that limits the check to the matching elements.
 */
export async function findAxeViolations(page: Page, within?: string): Promise<string[]> {
  // The axe source is evaluated directly, because the page's Content Security Policy blocks external scripts.
  if (!(await page.evaluate('"axe" in window'))) await page.evaluate(source)
  const found = (await page.evaluate(
    `axe.run(${within ? JSON.stringify({include: [[within]]}) : 'document'}, {resultTypes: ["violations"], iframes: false, preload: false}).then(({violations}) => violations)`,
  )) as Violation[]
  return found.flatMap(({id, nodes}) =>
    nodes.slice(0, 3).map(({html, failureSummary}) => `${id}: ${failureSummary.replaceAll(/\s+/g, ' ')}: ${html}`),
  )
}

export const horizontalOverflowScript = `(() => {
    const {scrollWidth, clientWidth} = document.documentElement
    if (scrollWidth <= clientWidth) return []
    const wide = [...document.querySelectorAll('body *')]
      .filter((element) => element.getBoundingClientRect().right > clientWidth + 1)
    return [scrollWidth + ' px wide on ' + clientWidth + ': ' + wide.at(-1)?.outerHTML.slice(0, 120)]
  })()`

/** Returns a message naming the overflowing element if the page scrolls horizontally, and an empty array otherwise. */
export const findHorizontalOverflow = (page: Page): Promise<string[]> => page.evaluate(horizontalOverflowScript)

/** Lists the font faces that the page has loaded, such as `Sarabun 700`. */
export const listLoadedFonts = (page: Page): Promise<string[]> =>
  page.evaluate(`document.fonts.ready.then((fonts) =>
    [...fonts].filter(({status}) => status === 'loaded').map(({family, weight}) => family + ' ' + weight))`)
