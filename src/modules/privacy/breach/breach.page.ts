import {type Ability, can, canSome, type Deps, type Translate, translator} from '#core'
import {readJson, shortIdCode} from '#lib'
import {isInstantOverdue} from '#services/tasks'
import {addDays, bangkokDay, type Day, formatDay, formatInstant, type Lang} from '#thai'
import {pageHead} from '#web'
import {loadBreachTimeLimits} from '../law.ts'
import {type PrivacyCardBuilder, privacyCrumb} from '../privacy.ts'
import {breaches} from './breach.store.ts'
import {
  type BreachTable,
  breachesPath,
  breachPath,
  breachResponseSteps,
  breachSubject,
  listBlankBreachNoticeParts,
  listMissingNoticeParts,
  listPendingBreachNotices,
} from './breach.ts'

/** The tone of each step of a breach, by the message key of its label, in their order. */
export const breachProgressTones = {
  'privacy.late': 'danger',
  'dataBreach.owed.notice': 'attention',
  'dataBreach.owed.supplement': 'attention',
  'dataBreach.owed.telling': 'attention',
  'dataBreach.done': 'good',
  'dataBreach.noNotice': 'neutral',
}

export function getBreachProgress(row: BreachTable, {clock}: Deps): keyof typeof breachProgressTones {
  const [next] = listPendingBreachNotices(row)
  if (next === 'notice' && isInstantOverdue(row.dueAt, clock)) return 'privacy.late'
  if (next) return `dataBreach.owed.${next}`
  return row.notifiedAt ? 'dataBreach.done' : 'dataBreach.noNotice'
}

function breachBadge(row: BreachTable, deps: Deps, t: Translate) {
  const progress = getBreachProgress(row, deps)
  return {tone: breachProgressTones[progress], label: t(progress)}
}

export const breachCrumbs = (t: Translate) => [privacyCrumb(t), {label: t('dataBreach.many'), href: breachesPath}]

export const breachCard: PrivacyCardBuilder = async (deps, {ability}, lang) => {
  if (!canSome(ability, 'know', breachSubject)) return null
  const t = translator(lang)
  const rows = await breaches.all(deps.db, ability).orderBy('knownAt').execute()
  const items = rows
    .filter((row) => listPendingBreachNotices(row).length > 0)
    .map((row) => {
      const {tone, label} = breachBadge(row, deps, t)
      return {label: row.title, note: label, href: breachPath(row.id), tone}
    })
  return {
    title: t('dataBreach.many'),
    lead: t('dataBreach.card', {all: rows.length, open: items.length}),
    href: breachesPath,
    items,
  }
}

async function calloutOf(row: BreachTable, deps: Deps, t: Translate) {
  const open = listPendingBreachNotices(row)
  const knownOn = bangkokDay(row.knownAt)
  if (open.length === 0) return null
  const late = open.includes('notice') && isInstantOverdue(row.dueAt, deps.clock)
  const lastDay = addDays(knownOn, (await loadBreachTimeLimits(deps, deps.db))('lateDays', knownOn))
  const lacksOnlyNumber = row.nature !== null && row.persons === null
  const missing = listMissingNoticeParts(row).map((part) =>
    t(`dataBreach.field.${part === 'nature' && lacksOnlyNumber ? 'persons' : part}`),
  )
  const lacking = listBlankBreachNoticeParts(row).length === 0 ? 'written' : row.notifiedAt ? 'lacked' : 'lacks'
  const texts = [
    open.includes('notice') && t(late ? 'dataBreach.wasDue' : 'dataBreach.due', {at: row.dueAt, day: lastDay}),
    missing.length > 0 && t(`dataBreach.${lacking}`, {parts: missing.join(', ')}),
    open.includes('telling') && t('dataBreach.toTell'),
  ]
  return {
    tone: late ? 'danger' : 'attention',
    title: null,
    text: null,
    items: texts.flatMap((text) => (text ? {text, href: null} : [])),
  }
}

export async function breachPage(deps: Deps, row: BreachTable, ability: Ability, lang: Lang) {
  const t = translator(lang)
  const path = breachPath(row.id)
  const at = (instant: string | null) => instant && formatInstant(instant, lang)
  const day = (on: Day | null) => on && formatDay(on, lang, 'long')
  const card = (title: string, values: Record<string, string | null>) => ({
    title: t(`dataBreach.part.${title}`),
    facts: Object.entries(values)
      .filter(([, value]) => value !== null || title === 'notice')
      .map(([name, value]) => ({label: t(`dataBreach.field.${name}`), value})),
  })
  const {riskReason, nature, contact, effects, measures, letter, lateReason, toldHow, remedy} = row
  const kinds = readJson(row.kinds)
    .map((kind) => t(`dataBreach.kinds.${kind}`))
    .join(', ')
  // If a supplementary breach notice is due but details are still missing, suggest the form for those details first.
  // Without them, the supplement would say nothing new.
  const next: string[] = listPendingBreachNotices(row).map((it) =>
    it === 'supplement' && listBlankBreachNoticeParts(row).length > 0 ? 'facts' : it,
  )
  const documentLink = (name: string, label: string) => ({
    label: t(`dataBreach.paper.${label}`),
    href: `${path}/papers/${name}`,
    next: false,
  })
  return {
    ...pageHead(row.title, ...breachCrumbs(t)),
    badge: breachBadge(row, deps, t),
    callout: await calloutOf(row, deps, t),
    ways: [
      ...Object.entries(breachResponseSteps)
        .filter(([, {offered, action}]) => offered(row) && can(ability, action, breachSubject, row))
        .map(([name]) => ({
          label: t(`dataBreach.step.${name}.title`),
          href: `${path}/${name}`,
          next: next.includes(name),
        })),
      ...(row.risk === 'none' ? [] : [documentLink('notice', row.notifiedAt ? 'notice' : 'draft')]),
      ...(row.toldOn ? [documentLink('telling', 'telling')] : []),
    ],
    cards: [
      card('what', {
        knownAt: at(row.knownAt),
        kinds,
        risk: t(`dataBreach.risk.${row.risk}`),
        riskReason,
        code: shortIdCode(row.id),
      }),
      card('notice', {nature, persons: row.persons?.toLocaleString('en') ?? null, contact, effects, measures}),
      card('sent', {notifiedAt: at(row.notifiedAt), lastSentOn: day(row.lastSentOn), letter, lateReason}),
      card('told', {toldOn: day(row.toldOn), toldHow, remedy}),
    ].filter(({facts}) => facts.length > 0),
  }
}
