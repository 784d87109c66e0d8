import {z} from 'zod'
import {can, type Deps, type Translate} from '#core'
import {type Message, notFound, Refusal} from '#lib'
import {showDestroyed} from '#services/disposal'
import {showIssued} from '#services/documents'
import {historyModel, timelineFor} from '#services/history'
import {fiscalYearOf} from '#thai'
import {
  type Ctx,
  callout,
  fact,
  field,
  pageHead,
  panelsOf,
  queryOf,
  type Routes,
  type ShownForm,
  show,
  translatorFor,
  wantsJson,
  withdrawalForm,
} from '#web'
import {ticked} from '#web/fields'
import {dutyName, itemsOf, provinceFor} from '../duty.store.ts'
import {type DutyKind, type DutyTable, dutiesPath, dutyKinds, dutyPath, dutySubject} from '../duty.ts'
import {dutyForms, reasonFields} from '../forms.ts'
import {assignItems} from '../item/item.actions.ts'
import {ownerOptions, possibleOwners} from '../item/owner.store.ts'
import {type Standing, standingOfYear} from '../item/standing.store.ts'
import {isOrphan, itemRows, tally} from '../item/standing.ts'
import {doubtNotes, doubtOf, isIssuedYearly} from '../list/doubt.ts'
import {isFixed} from '../list/list.actions.ts'
import {describeChanges} from '../list/list.page.ts'
import {differences, type List, listFor} from '../list/list.ts'
import {works} from '../works.ts'
import {anyYear, type OpenedYear, openedYear, sectionsOf} from './opened.ts'
import {closeDuty, dutyWithdrawal, hindrancesOf, openDuty, reopenDuty, takeOverList} from './year.actions.ts'
import {yearTemplate} from './year.paper.ts'

const formLabels = (name: string, t: Translate) => ({
  title: t(`duty.way.${name}`),
  lead: t(`duty.lead.${name}`),
  verb: t(`duty.way.${name}`),
})

/** Adds notes above a form, unless the form is already showing an error. */
async function withNotes({page, state}: ShownForm, notes: readonly string[]) {
  const model = await page()
  const notice = {tone: 'attention', title: null, text: null, items: notes.map((text) => ({text, href: null}))}
  return {...model, refused: model.refused ?? (notes.length > 0 && state.problems.length === 0 ? notice : null)}
}

async function editableKinds(ctx: Ctx, {db}: Deps) {
  const {ability} = ctx.state.caller
  const unitId = (await provinceFor(db, ability)) ?? ''
  const kinds = dutyKinds.filter((kind) => can(ability, 'edit', dutySubject, {unitId, kind}))
  if (kinds.length === 0) throw notFound()
  return {unitId, kinds, above: [{label: translatorFor(ctx)('duty.many'), href: dutiesPath}]}
}

async function listChanges(year: OpenedYear, list: List): Promise<string[]> {
  const {deps, duty, t} = year
  const changes = await describeChanges(year, differences(await itemsOf(deps.db, duty.id), list.items))
  if (list.head.more !== duty.more) changes.push(t('duty.change.more'))
  return changes.length > 0 ? changes : [t('duty.change.none')]
}

export function yearRoutes(router: Routes, deps: Deps): void {
  const form = dutyForms(router, deps, 'duty')
  const thisYear = () => fiscalYearOf(deps.clock.today())
  const openingFields = (kinds: readonly DutyKind[]) => ({
    kind: field.radios(kinds, 'duty.kind'),
    fiscalYear: field.integer(2560, thisYear() + 1),
    copy: field.checkbox({label: 'duty.copy', help: 'duty.copyHelp', optional: true}),
  })
  form('new', {
    path: dutyPath('new'),
    load: (ctx) => editableKinds(ctx, deps),
    page: (_, t) => formLabels('new', t),
    fields: openingFields(dutyKinds),
    adapt: ({kinds}) => openingFields(kinds),
    values: ({kinds}, ctx) => ({
      kind: queryOf(ctx).kind ?? kinds[0],
      fiscalYear: queryOf(ctx).year ?? thisYear(),
      copy: true,
    }),
    run: (tx, {unitId}, input) => openDuty(tx, deps, {...input, unitId}),
    redirect: dutyPath,
    flash: 'duty.said.opened',
    created: true,
  })
  const ofYear = (name: string) => ({
    path: `${dutyPath(':id')}/${name}`,
    load: (ctx: Ctx) => openedYear(ctx, deps, 'edit'),
    page: (_: unknown, t: Translate) => formLabels(name, t),
  })
  const itemsToAssign = async ({duty}: OpenedYear) =>
    (await standingOfYear(deps.db, duty.id)).filter(({state}) => state !== 'dropped')
  form('owners', {
    ...ofYear('owners'),
    fields: {
      ownerId: field.reference({label: 'dutyItem.field.owner'}),
      dueOn: field.plannedDay({label: 'dutyItem.field.dueOn', help: 'duty.keepsDays', optional: true}),
      items: field.custom({kind: 'checkboxes', label: 'duty.items'}, ticked()),
    },
    widgets: async (year) => ({
      ownerId: {options: ownerOptions(await possibleOwners(deps.db, year.duty.unitId, deps.clock.today()))},
      items: {
        options: (await itemsToAssign(year)).map(({id, code, title, owner}) => ({
          value: id,
          label: `${code} ${title}`,
          ...(owner && {help: owner}),
        })),
      },
    }),
    async values(year) {
      const items = await itemsToAssign(year)
      return {items: items.every(isOrphan) ? [] : items.filter(isOrphan).map(({id}) => id)}
    },
    run: (tx, {duty}, {items, ownerId, dueOn}) => assignItems(tx, duty.id, items, ownerId, dueOn),
    flash: 'duty.said.assigned',
  })
  form('list', {
    ...ofYear('list'),
    fields: {seen: field.hidden(z.unknown().transform(String))},
    async model(year, shown) {
      const list = listFor(deps, year.duty.kind, year.duty.fiscalYear)
      // A rejected form is redisplayed with the current checklist, so it must carry the current hash instead of the
      // submitted one.
      const hidden = [{name: 'seen', value: list.head.listHash}]
      return {...(await withNotes(shown, await listChanges(year, list))), hidden}
    },
    run: (tx, {duty}, {seen}) => takeOverList(tx, deps, duty.id, seen),
    flash: 'duty.said.relisted',
  })
  form('closing', {
    ...ofYear('closing'),
    version: ({duty}) => duty.version,
    async model({duty, t}, shown) {
      const hindrances = await hindrancesOf(deps, deps.db, duty)
      return withNotes(
        shown,
        hindrances.map(({key, values}) => t(key, values)),
      )
    },
    run: (tx, {duty}, _, {version}) => closeDuty(tx, deps, duty.id, version),
    flash: 'duty.said.closed',
  })
  form('removal', {
    ...ofYear('removal'),
    load: (ctx: Ctx) => openedYear(ctx, deps, 'edit').then(({duty, above}) => ({...duty, above})),
    ...withdrawalForm(deps, dutyWithdrawal),
    redirect: () => dutiesPath,
  })
  form('reopening', {
    ...ofYear('reopening'),
    fields: reasonFields(),
    version: ({duty}) => duty.version,
    run: (tx, {duty}, {reason}, {version}) => reopenDuty(tx, duty.id, version, reason),
    flash: 'duty.said.reopened',
  })

  router.get(dutyPath(':id'), (ctx) => showYear(ctx, deps))
  router.get(`${dutyPath(':id')}/print`, async (ctx) => {
    const {duty} = await openedYear(ctx, deps)
    const since = isIssuedYearly(duty) && !duty.closedOn ? doubtNotes(duty, translatorFor(ctx)) : []
    await showIssued(ctx, deps, yearTemplate, duty.id, {drafting: !duty.closedOn, since})
  })
}

/**
 * Checks whether the year's checklist file has changed since it was adopted, or returns the error if the file is
 * invalid.
 */
function newsOfList(deps: Deps, duty: DutyTable): {changed: boolean; wrong: Message | null} {
  try {
    const {listHash, listYear} = listFor(deps, duty.kind, duty.fiscalYear).head
    // A checklist that the office has edited is superseded only by a later year's file.
    return {changed: listHash !== duty.listHash && (!duty.listEditedOn || listYear > duty.listYear), wrong: null}
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    return {changed: false, wrong: error.reason}
  }
}

const droppedLast = (one: Standing, other: Standing) =>
  Number(one.state === 'dropped') - Number(other.state === 'dropped')

const onePart = 50

/** Splits a long list of items into tabs, each labelled with its first and last code. JSON requests get all items. */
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
