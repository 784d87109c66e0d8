import {z} from 'zod'
import {can, type Deps, type Translate} from '#core'
import {type Message, notFound, Refusal} from '#lib'
import {showDestroyedRecord} from '#services/disposal'
import {showIssuedDocument} from '#services/documents'
import {loadTimeline, toHistoryViewModel} from '#services/history'
import {fiscalYearOf} from '#thai'
import {
  type Ctx,
  callout,
  type FormViewContext,
  fact,
  field,
  loadRecordPanels,
  pageHead,
  parseQueryParams,
  type Routes,
  show,
  translatorFor,
  withdrawalForm,
} from '#web'
import {requiredCheckboxIdsSchema} from '#web/fields'
import {findDutyProvinceId, formatDutyYearName, listDutyItems} from '../duty.store.ts'
import {type DutyKind, type DutyTable, dutiesPath, dutyKinds, dutyPath, dutySubject} from '../duty.ts'
import {createDutyFormGroup, dutyReasonFields} from '../forms.ts'
import {hooksByDutyKind} from '../hooks-by-kind.ts'
import {assignDutyItems} from '../item/item.actions.ts'
import {dutyOwnerOptions, listPossibleItemOwners} from '../item/owner.store.ts'
import {type DutyItemSummary, listDutyItemSummaries} from '../item/summary.store.ts'
import {buildDutyItemRows, countDutyItemsByStatus, isDutyItemUnowned} from '../item/summary.ts'
import {isChecklistFrozen} from '../list/list.actions.ts'
import {describeChecklistChanges} from '../list/list.page.ts'
import {type Checklist, diffChecklist, loadChecklist} from '../list/list.ts'
import {buildChecklistWarning, buildChecklistWarningNotes, hasYearlyChecklist} from '../list/warning.ts'
import {
  buildDutySectionsModel,
  type DutyYearContext,
  requireDutyYear,
  requireDutyYearIncludingDestroyed,
} from './load.ts'
import {
  adoptUpdatedChecklist,
  closeDutyYear,
  dutyYearWithdrawal,
  listDutyClosingObstacles,
  openDutyYear,
  reopenDutyYear,
} from './year.actions.ts'
import {dutyYearTemplate} from './year.paper.ts'

const formLabels = (name: string, t: Translate) => ({
  title: t(`duty.way.${name}`),
  lead: t(`duty.lead.${name}`),
  verb: t(`duty.way.${name}`),
})

/** Adds notes above a form, unless the form is already showing an error. */
async function withNotes({page, state}: FormViewContext, notes: readonly string[]) {
  const model = await page()
  const notice = {tone: 'attention', title: null, text: null, items: notes.map((text) => ({text, href: null}))}
  return {...model, refused: model.refused ?? (notes.length > 0 && state.problems.length === 0 ? notice : null)}
}

async function editableKinds(ctx: Ctx, {db}: Deps) {
  const {ability} = ctx.state.caller
  const unitId = (await findDutyProvinceId(db, ability)) ?? ''
  const kinds = dutyKinds.filter((kind) => can(ability, 'edit', dutySubject, {unitId, kind}))
  if (kinds.length === 0) throw notFound()
  return {unitId, kinds, above: [{label: translatorFor(ctx)('duty.many'), href: dutiesPath}]}
}

async function listChanges(year: DutyYearContext, list: Checklist): Promise<string[]> {
  const {deps, duty, t} = year
  const changes = await describeChecklistChanges(year, diffChecklist(await listDutyItems(deps.db, duty.id), list.items))
  if (list.head.more !== duty.more) changes.push(t('duty.change.more'))
  return changes.length > 0 ? changes : [t('duty.change.none')]
}

export function dutyYearRoutes(router: Routes, deps: Deps): void {
  const form = createDutyFormGroup(router, deps, 'duty')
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
      kind: parseQueryParams(ctx).kind ?? kinds[0],
      fiscalYear: parseQueryParams(ctx).year ?? thisYear(),
      copy: true,
    }),
    run: (tx, {unitId}, input) => openDutyYear(tx, deps, {...input, unitId}),
    redirect: dutyPath,
    flash: 'duty.said.opened',
    created: true,
  })
  const ofYear = (name: string) => ({
    path: `${dutyPath(':id')}/${name}`,
    load: (ctx: Ctx) => requireDutyYear(ctx, deps, 'edit'),
    page: (_: unknown, t: Translate) => formLabels(name, t),
  })
  const itemsToAssign = async ({duty}: DutyYearContext) =>
    (await listDutyItemSummaries(deps.db, duty.id)).filter(({state}) => state !== 'dropped')
  form('owners', {
    ...ofYear('owners'),
    fields: {
      ownerId: field.reference({label: 'dutyItem.field.owner'}),
      dueOn: field.plannedDay({label: 'dutyItem.field.dueOn', help: 'duty.keepsDays', optional: true}),
      items: field.custom({kind: 'checkboxes', label: 'duty.items'}, requiredCheckboxIdsSchema()),
    },
    widgets: async (year) => ({
      ownerId: {options: dutyOwnerOptions(await listPossibleItemOwners(deps.db, year.duty.unitId, deps.clock.today()))},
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
      return {items: items.every(isDutyItemUnowned) ? [] : items.filter(isDutyItemUnowned).map(({id}) => id)}
    },
    run: (tx, {duty}, {items, ownerId, dueOn}) => assignDutyItems(tx, duty.id, items, ownerId, dueOn),
    flash: 'duty.said.assigned',
  })
  form('list', {
    ...ofYear('list'),
    fields: {seen: field.hidden(z.unknown().transform(String))},
    async model(year, shown) {
      const list = loadChecklist(deps, year.duty.kind, year.duty.fiscalYear)
      // `seen` is the hash of the checklist that the user is shown. After an error, the form shows the current
      // checklist again, so use the current hash and not the submitted one.
      const hidden = [{name: 'seen', value: list.head.listHash}]
      return {...(await withNotes(shown, await listChanges(year, list))), hidden}
    },
    run: (tx, {duty}, {seen}) => adoptUpdatedChecklist(tx, deps, duty.id, seen),
    flash: 'duty.said.relisted',
  })
  form('closing', {
    ...ofYear('closing'),
    version: ({duty}) => duty.version,
    async model({duty, t}, shown) {
      const hindrances = await listDutyClosingObstacles(deps, deps.db, duty)
      return withNotes(
        shown,
        hindrances.map(({key, values}) => t(key, values)),
      )
    },
    run: (tx, {duty}, _, {version}) => closeDutyYear(tx, deps, duty.id, version),
    flash: 'duty.said.closed',
  })
  form('removal', {
    ...ofYear('removal'),
    load: (ctx: Ctx) => requireDutyYear(ctx, deps, 'edit').then(({duty, above}) => ({...duty, above})),
    ...withdrawalForm(deps, dutyYearWithdrawal),
    redirect: () => dutiesPath,
  })
  form('reopening', {
    ...ofYear('reopening'),
    fields: dutyReasonFields(),
    version: ({duty}) => duty.version,
    run: (tx, {duty}, {reason}, {version}) => reopenDutyYear(tx, duty.id, version, reason),
    flash: 'duty.said.reopened',
  })

  router.get(dutyPath(':id'), (ctx) => showYear(ctx, deps))
  router.get(`${dutyPath(':id')}/print`, async (ctx) => {
    const {duty} = await requireDutyYear(ctx, deps)
    const since = hasYearlyChecklist(duty) && !duty.closedOn ? buildChecklistWarningNotes(duty, translatorFor(ctx)) : []
    await showIssuedDocument(ctx, deps, dutyYearTemplate, duty.id, {drafting: !duty.closedOn, since})
  })
}

/**
 * Checks whether the year's checklist file has changed since it was adopted, or returns the error if the file is
 * invalid.
 */
function checkForChecklistUpdate(deps: Deps, duty: DutyTable): {changed: boolean; wrong: Message | null} {
  try {
    const {listHash, listYear} = loadChecklist(deps, duty.kind, duty.fiscalYear).head
    // Report an update if the checklist file differs from the one that this duty uses. If the office has edited its
    // checklist, report it only if the file is for a later year.
    return {changed: listHash !== duty.listHash && (!duty.listEditedOn || listYear > duty.listYear), wrong: null}
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    return {changed: false, wrong: error.reason}
  }
}

const droppedLast = (one: DutyItemSummary, other: DutyItemSummary) =>
  Number(one.state === 'dropped') - Number(other.state === 'dropped')

const itemsPerTab = 50

/** Splits a long list of items into tabs, each labelled with its first and last code. */
function paginateItems(ctx: Ctx, id: string, all: DutyItemSummary[]) {
  if (all.length <= itemsPerTab) return {shown: all, tabs: []}
  const parts = Array.from({length: Math.ceil(all.length / itemsPerTab)}, (_, at) =>
    all.slice(at * itemsPerTab, (at + 1) * itemsPerTab),
  )
  const shown = parts[Number(parseQueryParams(ctx).part) - 1] ?? parts[0] ?? []
  const tabs = parts.map((part, at) => ({
    label: `${part[0]?.code} – ${part.at(-1)?.code}`,
    href: `${dutyPath(id)}?part=${at + 1}#items`,
    current: part === shown,
  }))
  return {shown, tabs}
}

async function showYear(ctx: Ctx, deps: Deps): Promise<void> {
  const reading = await requireDutyYearIncludingDestroyed(ctx, deps)
  const {duty, caller, may, lang, t, above} = reading
  const {id, kind, fiscalYear, closedOn} = duty
  const today = deps.clock.today()
  if (duty.destroyedOn) {
    const place = {title: formatDutyYearName(duty, t), above: above.slice(0, 1)}
    return showDestroyedRecord(ctx, deps, {...place, subject: dutySubject, id, destroyedOn: duty.destroyedOn})
  }
  const [all, section, panels, history] = await Promise.all([
    listDutyItemSummaries(deps.db, id),
    hooksByDutyKind[kind]?.year?.(reading),
    loadRecordPanels(deps, caller, {subject: dutySubject, id}, lang),
    loadTimeline(deps, caller, dutySubject, id, lang, 5),
  ])
  const counts = countDutyItemsByStatus(all, today)
  const {shown, tabs} = paginateItems(ctx, id, all.toSorted(droppedLast))
  const {changed, wrong} = may.keep ? checkForChecklistUpdate(deps, duty) : {changed: false, wrong: null}
  const link = (offered: boolean, name: string, next = false) =>
    offered ? [{name, label: t(`duty.way.${name}`), href: `${dutyPath(id)}/${name}`, next}] : []
  const listLinks = [
    ...link(may.keep && !(await isChecklistFrozen(deps.db, duty)), 'workbook'),
    ...link(may.keep, 'source'),
  ]
  const doubt = hasYearlyChecklist(duty) && !closedOn ? buildChecklistWarning(duty, t) : null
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
    ...pageHead(formatDutyYearName(duty, t), ...above.slice(0, 1)),
    badge: {tone: closedOn ? 'good' : 'info', label: t(closedOn ? 'duty.closed' : 'duty.open')},
    lead: t(closedOn ? 'duty.closedLead' : 'duty.tally', {...counts, day: closedOn ?? ''}),
    notice: wrong && callout('attention', null, t(wrong.key, wrong.values)),
    doubt: doubt && {...doubt, tone: 'attention', items: listLinks.map(({label, href}) => ({text: label, href}))},
    ...buildDutySectionsModel(section, links),
    head: Object.fromEntries(
      ['title', 'dueOn', 'evidence', 'state'].map((name) => [name, t(`dutyItem.field.${name}`)]),
    ),
    tabs,
    items: buildDutyItemRows(shown, today, t),
    facts: [
      fact(t('duty.field.listYear'), t('date.fy', {year: duty.listYear}), {
        note: duty.listYear < fiscalYear ? t('duty.olderList') : null,
      }),
      fact(t('duty.field.listSource'), duty.listSource),
      fact(t('duty.field.listCertainty'), t(`duty.listCertainty.${duty.listCertainty}`)),
    ],
    ...toHistoryViewModel(history),
  })
}
