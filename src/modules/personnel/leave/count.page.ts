// The live preview in the leave form: the number of days requested and the results of the rules.

import type {Caller, Deps, Translate} from '#core'
import {fiscalYearOf, formatDay, type Lang} from '#thai'
import {unitDirectory} from '../unit/unit-directory.ts'
import {approverOf, approverTitle} from './approver.ts'
import {balanceOf, factsOf, limitedKinds, limitOf, type Request} from './balance.ts'
import {daysCounted, type Leave, partsOf, type Span, withGaps} from './days.ts'
import {effectsOf, unpaidDays} from './effects.ts'
import {leaveLaw} from './law.ts'
import {problemsOf} from './leave.actions.ts'
import {fiscalPeriod} from './leave.ts'
import {daysWithoutForms, type Person} from './person.ts'

export function spanText({fromDay, toDay, startsAtNoon, endsAtNoon}: Span, lang: Lang, t: Translate): string {
  const from = formatDay(fromDay, lang, 'short')
  const to = formatDay(toDay, lang, 'short')
  const first = startsAtNoon ? t('leave.afternoonOf', {day: from}) : from
  const last = endsAtNoon ? t('leave.morningOf', {day: to}) : to
  if (fromDay !== toDay) return `${first} – ${last}`
  return startsAtNoon ? first : last
}

/** Formats the dates of a leave. A vacation interrupted by illness is shown as its remaining periods. */
export const partsText = (leave: Leave, lang: Lang, t: Translate): string =>
  partsOf(leave)
    .map((part) => spanText(part, lang, t))
    .join(', ') || spanText(leave, lang, t)

/** Builds the preview of a leave request: the remaining balance, the approver and any warnings. */
export async function previewOf(
  deps: Deps,
  caller: Caller,
  person: Person,
  request: Request,
  lang: Lang,
  t: Translate,
) {
  const {db} = deps
  const law = await leaveLaw(deps, db)
  const directory = await unitDirectory(db)
  const approver = await approverOf(person, request, {db, actor: caller.actor, directory, law})
  const title = await approverTitle(deps, db, {approver, unitId: person.unitId}, directory)
  const year = fiscalYearOf(request.fromDay)
  const balances = limitedKinds.flatMap((kind) => {
    if (kind !== limitOf(request.kind)) return []
    // Show no balance: a returning official's exemption from the waiting period counts only once the request is stored.
    if (request.returnedFrom) return []
    const {left, isWhole} = balanceOf(person, kind, year, law)
    const days = Math.max(0, left - daysCounted(withGaps(request, person.leaves), law.calendar, fiscalPeriod(year)))
    if (kind === 'vacation') return t(isWhole ? 'leave.count.left' : 'leave.count.leftAtLeast', {days})
    const more = daysWithoutForms(person, year, law.calendar)
    return [t('leave.count.paidLeft', {days}), ...(more > 0 ? [t('leave.notice.withoutForms', {days: more})] : [])]
  })
  const problems = problemsOf(person, request, law).map(({message}) => t(message.key, message.values))
  const against = law.results(factsOf(person, request, law), lang).filter(({outcome}) => outcome !== 'met')
  const isRefused = problems.length > 0 || against.some(({refuses}) => refuses)
  const effects = isRefused ? [] : [...unpaidDays(person, request, law), ...effectsOf(person, request, law)]
  const warnings = [
    ...effects.map(({key, values}) => t(key, values)),
    ...problems,
    ...against.map(({sentence, certainty}) => [sentence, certainty ?? []].flat().join(' · ')),
  ]
  const approves = t('leave.count.approver', {title: title ?? t('leave.approver.department')})
  return {
    tone: warnings.length > 0 ? 'attention' : 'info',
    items: [...warnings, ...(isRefused ? [] : [...balances, approves])].map((text) => ({text, href: null})),
  }
}
