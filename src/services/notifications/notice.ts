// Decides what to notify a user of and when, by comparing their pending tasks with the notifications already sent.
import type {Day} from '#thai'
import {withQuery} from '#web'

const kinds = ['meeting', 'decide', 'returned', 'asked', 'deadline', 'other'] as const
type Kind = (typeof kinds)[number]

export const noticeFrequencies = ['now', 'day', 'week', 'never'] as const
export type NoticeFrequency = (typeof noticeFrequencies)[number]

export type NotificationPreferences = Record<Kind, NoticeFrequency>

export const defaultNoticePreferences: NotificationPreferences = {
  meeting: 'now',
  decide: 'now',
  returned: 'now',
  asked: 'now',
  deadline: 'now',
  other: 'day',
}

/**
 * The only details that a notification may reveal about a pending task. `label` is a message key, or null if the task
 * is secret.
 */
export type NoticeItem = {label: string | null; day: Day | null; href: string; when: 'near' | 'late' | null}

/** A pending task, reduced to what notifications need. `key` is an opaque id that is unique among the user's items. */
export type PendingNoticeItem = NoticeItem & {
  key: string
  kind: Kind
  count: number
  latest: string
  unlisted: boolean
}

/**
 * The items that a user was already notified of, by key, with each item's count and latest arrival time at that point.
 */
export type NotifiedItems = Record<string, [count: number, latest: string]>

function isNews({key, count, latest}: PendingNoticeItem, known: NotifiedItems): boolean {
  const was = known[key]
  return !was || count > was[0] || latest > was[1]
}

/**
 * Decides what to email a user. `news` holds the items to announce now, `still` the older pending items that a digest
 * repeats, and `known` the state to pass as `before` next time. The first email (`before` is null) includes everything,
 * so that a backlog causes only one email.
 * @param due the notification frequencies that are due now. Reminders wait for the morning, when `day` is due
 */
export function selectItemsToNotify(
  all: readonly PendingNoticeItem[],
  before: NotifiedItems | null,
  choices: NotificationPreferences,
  due: readonly NoticeFrequency[],
) {
  const known = before ?? {}
  const paceOf = ({kind}: PendingNoticeItem) => choices[kind]
  const wanted = all.filter((it) => paceOf(it) !== 'never')
  const fresh = wanted.filter((it) => isNews(it, known))
  const dueNews = fresh.filter((it) => due.includes(paceOf(it)) && (it.kind !== 'deadline' || due.includes('day')))
  // The existence of `unlisted` tasks must stay hidden. If only such tasks triggered this email, mark the email as
  // secret so that the administrator's pages do not show it.
  const secret = dueNews.every(({unlisted}) => unlisted)
  if (before === null && dueNews.length === 0) return {news: [], still: [], known: null, secret}
  const news = before === null ? fresh : dueNews
  const isDigest = news.some((it) => paceOf(it) !== 'now')
  const deferred = new Set(fresh).difference(new Set(news))
  const after = all.flatMap((it): [string, NotifiedItems[string]][] => {
    const was = known[it.key]
    if (!deferred.has(it)) return [[it.key, [it.count, it.latest]]]
    return was ? [[it.key, was]] : []
  })
  const still = isDigest ? wanted.filter((it) => !isNews(it, known)) : []
  return {news, still, known: Object.fromEntries(after), secret}
}

export const noticesPath = '/account/notices'
export const lineChatMessagesPath = '/line'

/**
 * The topics of the messages that a user can prepare for the LINE chat app, to ask for another person's attention. A
 * topic's label has the message key `notice.for.<topic>`.
 */
export const lineChatMessageTopics = ['request', 'meeting', 'paper', 'something'] as const

/** Returns the path of the page that prepares a LINE message directing another person to `href`. */
export const lineChatMessagePath = (
  occasion: (typeof lineChatMessageTopics)[number],
  href: string,
  day: Day | null = null,
): string => withQuery(lineChatMessagesPath, {for: occasion, to: href, on: day})
