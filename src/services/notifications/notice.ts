// Decides what to notify somebody of, and when, by comparing what waits for him with what he was already sent.
import type {Day} from '#thai'
import {withQuery} from '#web'

const kinds = ['meeting', 'decide', 'returned', 'asked', 'deadline', 'other'] as const
type Kind = (typeof kinds)[number]

export const paces = ['now', 'day', 'week', 'never'] as const
export type Pace = (typeof paces)[number]

export type Choices = Record<Kind, Pace>

export const usual: Choices = {
  meeting: 'now',
  decide: 'now',
  returned: 'now',
  asked: 'now',
  deadline: 'now',
  other: 'day',
}

/** All that a notification may reveal of a waiting item. `label` is a message key, and null for a secret. */
export type NoticeItem = {label: string | null; day: Day | null; href: string; when: 'near' | 'late' | null}

/** `key` is an opaque id that distinguishes it from the reader's other items. */
export type Waiting = NoticeItem & {key: string; kind: Kind; count: number; latest: string; unlisted: boolean}

/** By key: how many there were, and when the latest came. */
export type Known = Record<string, [count: number, latest: string]>

function isNews({key, count, latest}: Waiting, known: Known): boolean {
  const was = known[key]
  return !was || count > was[0] || latest > was[1]
}

/**
 * What a mail says now, if there is any news, and what the reader knows afterwards. A digest also lists what still
 * waits. The first mail (`before` is null) sums up everything, so that a backlog is one mail.
 * @param due the paces whose time it is
 */
export function toNotify(all: readonly Waiting[], before: Known | null, choices: Choices, due: readonly Pace[]) {
  const known = before ?? {}
  const paceOf = ({kind}: Waiting) => choices[kind]
  const wanted = all.filter((it) => paceOf(it) !== 'never')
  const fresh = wanted.filter((it) => isNews(it, known))
  const dueNews = fresh.filter((it) => due.includes(paceOf(it)))
  // A mail that is sent only because of unlisted items must itself be secret.
  const secret = dueNews.every(({unlisted}) => unlisted)
  if (before === null && dueNews.length === 0) return {news: [], still: [], known: null, secret}
  const news = before === null ? fresh : dueNews
  const isDigest = news.some((it) => paceOf(it) !== 'now')
  const untold = new Set(fresh).difference(new Set(news))
  const after = all.flatMap((it): [string, Known[string]][] => {
    const was = known[it.key]
    if (!untold.has(it)) return [[it.key, [it.count, it.latest]]]
    return was ? [[it.key, was]] : []
  })
  const still = isDigest ? wanted.filter((it) => !isNews(it, known)) : []
  return {news, still, known: Object.fromEntries(after), secret}
}

export const noticesPath = '/account/notices'
export const linesPath = '/line'

/** What somebody may wait for from another. The labels are the messages `notice.for.<occasion>`. */
export const occasions = ['request', 'meeting', 'paper', 'something'] as const

/** The page with two lines that send another person to `href`. */
export const linePath = (occasion: (typeof occasions)[number], href: string, day: Day | null = null): string =>
  withQuery(linesPath, {for: occasion, to: href, on: day})
