// Builds the text of notifications. It uses only fixed translated messages and dates, so that a notification cannot
// leak a record's contents.

import {readMessageAreas, translator} from '#core'
import {once} from '#lib'
import {endOfTime, type Lang} from '#thai'
import {type NoticeItem, noticesPath} from './notice.ts'

type Tree = Record<string, unknown> | undefined

const areas = {th: once(() => readMessageAreas('th')), en: once(() => readMessageAreas('en'))}

const messageAt = (key: string, lang: Lang): unknown =>
  key.split('.').reduce<unknown>((tree, name) => (tree as Tree)?.[name], areas[lang]())

/**
 * Returns a task's label for a notification, with no names or other record data in it. Uses the placeholder-free
 * wording under `notice.bare` if there is one. Otherwise it cuts the normal label off at its first placeholder.
 */
function labelWithoutValues(key: string, lang: Lang): string {
  const message = messageAt(`notice.bare.${key}`, lang) ?? messageAt(key, lang) ?? messageAt(`${key}_other`, lang)
  if (typeof message !== 'string') return ''
  return message.replace(/\s*(\$t\(|\{\{).*/s, ' …').replace(/(^|[:·]) …$/, '')
}

function formatItemText({label, day, when}: Omit<NoticeItem, 'href'>, lang: Lang): string {
  const t = translator(lang)
  const what = (label && labelWithoutValues(label, lang)) || t('notice.for.something')
  return day === null ? what : t(`notice.day.${when ?? 'plain'}`, {what, day})
}

/**
 * Formats items as lines of text with links, earliest date first. Items with the same text share one line, as do all
 * secret items. If their links differ, the line links to the home page.
 */
export function buildNoticeLines(all: readonly NoticeItem[], lang: Lang): {words: string; href: string}[] {
  const sorted = all.toSorted((one, other) => (one.day ?? endOfTime).localeCompare(other.day ?? endOfTime))
  const secret = sorted.find(({label}) => label === null)
  return [...Map.groupBy(sorted, (it) => formatItemText((it.label === null && secret) || it, lang))].map(
    ([text, alike]) => {
      const [href = '/', other] = new Set(alike.map((it) => it.href))
      return {words: text, href: other ? '/' : href}
    },
  )
}

const maxLines = 12

/**
 * Builds the subject and body of a notification email.
 * @param link turns a path into an absolute URL
 */
export function buildNoticeMail(
  notice: {news: NoticeItem[]; still: NoticeItem[]},
  lang: Lang,
  link: (path: string) => string,
) {
  const t = translator(lang)
  const news = buildNoticeLines(notice.news, lang)
  const still = buildNoticeLines(notice.still, lang).filter(({words: text}) => !news.some((it) => it.words === text))
  const list = (heading: string, lines: typeof news) => [
    ...(lines.length > 0 ? [t(`notice.mail.${heading}`)] : []),
    ...lines.slice(0, maxLines).map(({words: text, href}) => `${text}\n${link(href)}`),
    ...(lines.length > maxLines ? [`${t('notice.mail.more')}\n${link('/')}`] : []),
  ]
  const foot = `${t('notice.mail.foot')}\n${link(noticesPath)}`
  return {
    subject: t(news.length > 1 ? 'notice.mail.several' : 'notice.mail.one', {what: news[0]?.words ?? ''}),
    text: [...list('news', news), ...list('still', still), foot].join('\n\n'),
  }
}
