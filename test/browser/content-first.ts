// Measures how long a page is, and where its content begins.
import type {Page} from 'playwright-core'
import {replaceBodyScript} from './screen-checks.ts'
import type {CrawledPage} from './walk.ts'

export const officeScreen = {viewport: {width: 1366, height: 768}}
export const smallPhoneScreen = {viewport: {width: 375, height: 667}}

/** What a reader comes for: a row, a fact, a picture, a paragraph, or the reason why there is none. */
const content = 'tbody tr, li, dd, p, figure, svg[role="img"], .row-of, .tile, .empty-list'

/** On a page that is itself a form, the first question is content too. */
const formContent = 'form[method="post"] :is(label, legend)'

/** The page's heading, controls, stages and bookkeeping, which are not content whatever they hold. */
const notContent = [
  '.page-head, nav, summary, .menu, .notice, .way-next, .progress-block',
  '.list-tools, .chips, form[method="get"], .form-hint, .visually-hidden',
].join(', ')

/** The text of a record that exists to be read: an agenda item's proposal or, without one, its background. */
const recordText = '.item-proposal, #matter .part-title + *'

/** A line of text must fit below the top of the first content. */
const lineHeight = 24

export type PageMeasures = {
  screens: number
  hasContentOnFirstScreen: boolean
  contentTop: number | null
  isTextFirst: boolean
}

/** Shows `html` in the page, with nothing unfolded, and measures it against the page's viewport. */
export const measurePage = (page: Page, {html, isForm}: Pick<CrawledPage, 'html' | 'isForm'>): Promise<PageMeasures> =>
  page.evaluate(`(() => {
    ${replaceBodyScript(html)}
    scrollTo(0, 0)
    const tops = [...document.querySelectorAll('main :is(${isForm ? `${content}, ${formContent}` : content})')]
      .filter((each) => !each.closest('${notContent}') && each.checkVisibility())
      .map((each) => Math.round(each.getBoundingClientRect().top))
    const text = document.querySelector('${recordText}')
    if (text) tops.splice(0, tops.length, Math.round(text.getBoundingClientRect().top))
    const isTextFirst = !text || document.querySelector('.page-main').firstElementChild.contains(text)
    const contentTop = tops.length > 0 ? Math.min(...tops) : null
    const screens = document.documentElement.scrollHeight / innerHeight
    const hasContentOnFirstScreen = contentTop === null || contentTop + ${lineHeight} <= innerHeight
    return {screens, hasContentOnFirstScreen, contentTop, isTextFirst}
  })()`)
