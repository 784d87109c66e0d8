import {can, type Deps} from '#core'
import {type Message, Refusal} from '#lib'
import {showDestroyed} from '#services/disposal'
import {showIssued} from '#services/documents'
import {historyModel, timelineFor} from '#services/history'
import {type Ctx, callout, fact, pageHead, panelsOf, queryOf, type Routes, show, wantsJson} from '#web'
import {dutyName} from '../duty.store.ts'
import {type DutyTable, dutyPath, dutySubject} from '../duty.ts'
import {type Standing, standingOfYear} from '../item/standing.store.ts'
import {itemRows, tally} from '../item/standing.ts'
import {doubtOf, isIssuedYearly} from '../list/doubt.ts'
import {isFixed} from '../list/list.actions.ts'
import {listFor} from '../list/list.ts'
import {works} from '../works.ts'
import {anyYear, openedYear, sectionsOf} from './opened.ts'
import {yearTemplate} from './year.paper.ts'

export function yearRoutes(router: Routes, deps: Deps): void {
  router.get(dutyPath(':id'), (ctx) => showYear(ctx, deps))
  router.get(`${dutyPath(':id')}/print`, async (ctx) => {
    const {duty} = await openedYear(ctx, deps)
    await showIssued(ctx, deps, yearTemplate, duty.id, {drafting: !duty.closedOn})
  })
}

/** Whether the file of its list says something else by now, or what is wrong with that file. */
function newsOfList(deps: Deps, duty: DutyTable): {changed: boolean; wrong: Message | null} {
  try {
    const {listHash, listYear} = listFor(deps, duty.kind, duty.fiscalYear).head
    // the office's own list gives way only to a later year's file
    return {changed: listHash !== duty.listHash && (!duty.listEditedOn || listYear > duty.listYear), wrong: null}
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    return {changed: false, wrong: error.reason}
  }
}

const droppedLast = (one: Standing, other: Standing) =>
  Number(one.state === 'dropped') - Number(other.state === 'dropped')

const onePart = 50

/** People see a long year in parts, each named by its first and last code; programs get all of it. */
function partOf(ctx: Ctx, id: string, all: Standing[]) {
  if (all.length <= onePart || wantsJson(ctx)) return {shown: all, tabs: []}
  const parts = Array.from({length: Math.ceil(all.length / onePart)}, (_, at) =>
    all.slice(at * onePart, (at + 1) * onePart),
  )
  const shown = parts[Number(queryOf(ctx).part) - 1] ?? parts[0] ?? []
  const tabs = parts.map((part, at) => ({
    label: `${part[0]?.code} – ${part.at(-1)?.code}`,
    href: `${dutyPath(id)}?part=${at + 1}#items`,
    current: part === shown,
  }))
  return {shown, tabs}
}

async function showYear(ctx: Ctx, deps: Deps): Promise<void> {
  const reading = await anyYear(ctx, deps)
  const {duty, caller, may, lang, t, above} = reading
  const {id, kind, fiscalYear, closedOn} = duty
  const today = deps.clock.today()
  if (duty.destroyedOn) {
    const place = {title: dutyName(duty, t), above: above.slice(0, 1)}
    return showDestroyed(ctx, deps, {...place, subject: dutySubject, id, destroyedOn: duty.destroyedOn})
  }
  const [all, section, panels, history] = await Promise.all([
    standingOfYear(deps.db, id),
    works[kind]?.year?.(reading),
    panelsOf(deps, caller, {subject: dutySubject, id}, lang),
    timelineFor(deps, caller, dutySubject, id, lang, 5),
  ])
  const counts = tally(all, today)
  const {shown, tabs} = partOf(ctx, id, all.toSorted(droppedLast))
  const {changed, wrong} = may.keep ? newsOfList(deps, duty) : {changed: false, wrong: null}
  const link = (offered: boolean, name: string, next = false) =>
    offered ? [{name, label: t(`duty.way.${name}`), href: `${dutyPath(id)}/${name}`, next}] : []
  const listLinks = [...link(may.keep && !(await isFixed(deps.db, duty)), 'workbook'), ...link(may.keep, 'source')]
  const doubt = isIssuedYearly(duty) && !closedOn ? doubtOf(duty, t) : null
  const links = [
    ...link(changed, 'list', true),
    ...link(may.keep, 'owners', counts.orphans > 0),
    ...link(may.keep, 'item'),
    ...(doubt ? [] : listLinks),
    ...link(may.keep, 'closing', counts.settled === counts.all),
    ...link(closedOn !== null && can(caller.ability, 'edit', dutySubject, duty), 'reopening'),
    ...link(true, 'print'),
    ...link(may.keep, 'removal'),
  ]
  show(ctx, deps, 'duties/year', {
    ...{id, kind, fiscalYear, closedOn, counts, panels},
    ...pageHead(dutyName(duty, t), ...above.slice(0, 1)),
    badge: {tone: closedOn ? 'good' : 'info', label: t(closedOn ? 'duty.closed' : 'duty.open')},
    lead: t(closedOn ? 'duty.closedLead' : 'duty.tally', {...counts, day: closedOn ?? ''}),
    notice: wrong && callout('attention', null, t(wrong.key, wrong.values)),
    doubt: doubt && {...doubt, tone: 'attention', items: listLinks.map(({label, href}) => ({text: label, href}))},
    ...sectionsOf(section, links),
    head: Object.fromEntries(
      ['title', 'dueOn', 'evidence', 'state'].map((name) => [name, t(`dutyItem.field.${name}`)]),
    ),
    tabs,
    items: itemRows(shown, today, t),
    facts: [
      fact(t('duty.field.listYear'), String(duty.listYear), {
        note: duty.listYear < fiscalYear ? t('duty.olderList') : null,
      }),
      fact(t('duty.field.listSource'), duty.listSource),
      fact(t('duty.field.listCertainty'), t(`duty.listCertainty.${duty.listCertainty}`)),
    ],
    ...historyModel(history),
  })
}
