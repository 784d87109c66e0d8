import {assertUnchanged, can, type Deps, type Reader} from '#core'
import {notFound, readJson} from '#lib'
import {filesForMany} from '#services/files'
import {historyModel, timelineFor} from '#services/history'
import {livePagesOf} from '#services/live-pages'
import {fiscalYearEnd, formatDay} from '#thai'
import {type Ctx, callout, fact, field, type Routes, show} from '#web'
import {optionalText, problemAt, requiredText} from '#web/fields'
import {dutyName, evidenceOf} from '../duty.store.ts'
import {dutyPath, type EvidenceTable, evidencePath, evidenceSubject, itemPath, itemSubject} from '../duty.ts'
import {daysAhead, demandsOf, dutyForms, metField, ofItem, reasonFields, ticksOf} from '../forms.ts'
import {doubted, doubtOf} from '../list/doubt.ts'
import {addListed, isFixed} from '../list/list.actions.ts'
import {checkEntry, entryFields, optionalCode, pointsName} from '../list/list.fields.ts'
import {withList} from '../list/list.routes.ts'
import {isListed} from '../list/list.ts'
import {publishingEnd, windowsOf} from '../openness/disclosure.ts'
import {gapOf} from '../pmqa/standing.ts'
import {works} from '../works.ts'
import {type OpenedItem, type OpenedYear, openedItem, openedYear, sectionsOf} from '../year/opened.ts'
import {completionsOf} from './completion.ts'
import {addItem, answerItem, changeItem, reopenItem, waiveItem} from './item.actions.ts'
import {type Owner, ownerOptions, possibleOwners} from './owner.store.ts'
import {standingOfItem} from './standing.store.ts'
import {itemRows} from './standing.ts'

const hasOwnAnswer = async (db: Reader, {duty, item}: OpenedItem): Promise<boolean> =>
  item.listed === 1 && Boolean(await works[item.kind]?.ownAnswer?.(db, duty))

/** Builds the select field for an item's owner. The action, not the field, validates the choice. */
const ownerField = (owners: Owner[]) =>
  field.custom({kind: 'select', label: 'dutyItem.field.owner', options: ownerOptions(owners)}, requiredText(26))

const itemFields = {
  title: field.text(240),
  demands: field.parsedBy(
    field.textarea(4000, {help: 'dutyItem.lines', optional: true}),
    optionalText(4000).transform((text) => [...new Set(text?.split('\n'))].filter(Boolean)),
  ),
  ownerId: ownerField([]),
  dueOn: field.plannedDay(),
}

const withOwners = async ({deps, duty}: OpenedYear) => ({
  ownerId: ownerField(await possibleOwners(deps.db, duty.unitId, deps.clock.today())),
})

export function itemRoutes(router: Routes, deps: Deps): void {
  const form = dutyForms(router, deps, 'dutyItem')
  form('item', {
    path: `${dutyPath(':id')}/item`,
    load: async (ctx: Ctx) => withList(await openedYear(ctx, deps, 'edit')),
    page: (_, t) => ({title: t('duty.way.item'), lead: t('duty.lead.item'), verb: t('dutyItem.save')}),
    fields: {...entryFields(), code: optionalCode, ...itemFields},
    async adapt(year) {
      const {levels, page} = entryFields(year.context)
      return {levels, page, ...(await withOwners(year))}
    },
    widgets: ({context}) => Object.fromEntries(context.levels.map((_, at) => [pointsName(at), {optional: true}])),
    values: ({duty}) => ({dueOn: publishingEnd(windowsOf(duty)) ?? fiscalYearEnd(duty.fiscalYear)}),
    check({code, ...input}, {context}) {
      if (code !== null) return checkEntry({...input, ...(code && {code})}, context)
      const isOfList = input.page || input.levels?.some(({points}) => points?.length)
      return isOfList ? [problemAt('code', 'form.required')] : []
    },
    run: (tx, {duty}, {code, levels, page, ...input}) =>
      code ? addListed(tx, deps, duty.id, {...input, code, levels, page}) : addItem(tx, duty.id, input),
    redirect: itemPath,
    created: true,
  })
  form('edit', {
    ...ofItem(deps, 'edit', 'edit'),
    fields: {
      ...itemFields,
      title: field.omissible(itemFields.title),
      demands: field.omissible(itemFields.demands),
    },
    adapt: async (opened) => ({
      ...(await withOwners(opened)),
      ...(opened.item.listed ? {title: null, demands: null} : {}),
    }),
    merges: true,
    values: ({item}) => ({...item, demands: demandsOf(item).join('\n')}),
    run: (tx, {item}, {title, demands, ...input}, {version}) =>
      changeItem(tx, item.id, version, {...input, title: title ?? item.title, demands: demands ?? []}),
  })
  form('answer', {
    ...ofItem(deps, 'answer', 'answer'),
    async load(ctx: Ctx) {
      const opened = await openedItem(ctx, deps, 'answer')
      if (await hasOwnAnswer(deps.db, opened)) throw notFound()
      return opened
    },
    fields: {
      met: metField([]),
      answer: field.textarea(8000, {optional: true, rows: 6}),
      done: field.checkbox({label: 'dutyItem.done', help: 'dutyItem.doneHelp', optional: true}),
      doneOn: field.actDay({optional: true, help: 'dutyItem.doneOnHelp'}),
    },
    adapt: ({item}) => ({met: metField(demandsOf(item))}),
    widgets: ({item}) => ({
      met: demandsOf(item).length > 0 ? {} : null,
      ...(item.recordOn && {done: null, doneOn: null}),
    }),
    values: ({item}) => ({met: ticksOf(item), answer: item.answer, done: item.state === 'done', doneOn: item.doneOn}),
    check: ({doneOn}) => daysAhead({doneOn}, deps),
    model: async ({item, duty, t}, {page}) => (demandsOf(item).length > 0 ? doubted(await page(), duty, t) : page()),
    run(tx, {item}, input, {version}) {
      // The checkboxes are submitted as indexes, so the requirements must not have changed since the form was shown.
      assertUnchanged(item, version)
      return answerItem(tx, item.id, item.version, input)
    },
  })
  form('waiver', {
    ...ofItem(deps, 'waiver', 'edit'),
    fields: {
      ...reasonFields({help: 'dutyItem.waiverHelp'}),
      waivedOn: field.actDay({optional: true, help: 'dutyItem.doneOnHelp'}),
    },
    values: ({item}) => (item.state === 'waived' ? item : {}),
    check: ({waivedOn}) => daysAhead({waivedOn}, deps),
    run: (tx, {item}, {reason, waivedOn}, {version}) => waiveItem(tx, item.id, version, reason, waivedOn),
  })
  form('reopening', {
    ...ofItem(deps, 'reopening', 'answer'),
    run: (tx, {item}, _, {version}) => reopenItem(tx, item.id, version),
  })

  router.get(itemPath(':id'), (ctx) => showItem(ctx, deps))
}

function linksOf({item, may, t, deps}: OpenedItem, shown: readonly EvidenceTable[], own: boolean, rewords: boolean) {
  const {id, state} = item
  const answers = may.answer && state !== 'dropped'
  const canEdit = may.keep && state !== 'dropped'
  const offered = livePagesOf(deps).has(item.page ?? '') && !shown.some(({page}) => page === item.page)
  const first = state === 'open' && shown.length === 0 && !own
  const link = (shows: boolean, name: string, next = false) =>
    shows ? [{name, label: t(`dutyItem.way.${name}`), href: `${itemPath(id)}/${name}`, next}] : []
  return [
    ...link(answers, 'page', state === 'open' && offered && !own),
    ...link(answers, 'file', first && !offered),
    ...link(answers, 'link', first && !offered),
    ...link(answers && !own, 'answer', state === 'open' && !first),
    ...link(canEdit, 'edit', state === 'open' && item.ownerId === null),
    ...link(canEdit && state === 'open', 'waiver'),
    ...link(answers && state === 'waived', 'reopening'),
    ...link(rewords, 'wording'),
    ...link(rewords && isListed(item), 'removal'),
  ]
}

async function evidenceShown({deps, caller, duty, may, t, item}: OpenedItem, rows: readonly EvidenceTable[]) {
  const answers = can(caller.ability, 'answer', itemSubject, item)
  const ids = rows.flatMap(({id, withdrawnOn}) => (answers || !withdrawnOn ? id : []))
  const files = await filesForMany(deps, evidenceSubject, ids, t)
  const pages = livePagesOf(deps)
  return rows.map(({id, form, title, url, page, fiscalYear, onDay, withdrawnOn, reason, recordedByName}) => {
    const isFrozen = duty.closedOn !== null && item.state !== 'dropped'
    const gone = form === 'page' && !isFrozen && !pages.has(page ?? '')
    const about = form === 'page' ? (isFrozen ? 'frozen' : gone ? 'gone' : 'live') : form
    return {
      ...{id, form, title, url, onDay, withdrawnOn, reason, gone},
      href: form === 'page' && !gone && !withdrawnOn ? evidencePath(id) : null,
      note: t(`dutyItem.about.${about}`, {
        day: onDay,
        by: recordedByName,
        year: fiscalYear ?? '',
        closedOn: duty.closedOn ?? '',
      }),
      files: files.get(id) ?? [],
      withdraw: may.answer && !withdrawnOn && item.state !== 'dropped' ? `${itemPath(item.id)}/withdrawal/${id}` : null,
    }
  })
}

/**
 * Builds the notice that names the record which has completed the item, or will. Returns null if no module defines the
 * item's `doneBy`.
 */
function recordNotice({item: {doneBy, recordOn, state}, deps, t}: OpenedItem) {
  if (!completionsOf(deps.modules).some(([name]) => name === doneBy)) return null
  if (!recordOn && state !== 'open') return null
  const text = t(recordOn ? 'dutyItem.byRecord' : 'dutyItem.awaitsRecord', {record: t(`dutyItem.record.${doneBy}`)})
  return callout(recordOn ? 'good' : 'info', null, text)
}

async function showItem(ctx: Ctx, deps: Deps): Promise<void> {
  const opened = await openedItem(ctx, deps)
  const {item, duty, caller, lang, t, above} = opened
  const {id, code, state, answer, reason} = item
  const [standing, rows, section, history] = await Promise.all([
    standingOfItem(deps.db, id),
    evidenceOf(deps.db, 'itemId', id),
    works[item.kind]?.item?.(opened, item),
    timelineFor(deps, caller, itemSubject, id, lang, 5),
  ])
  const [row] = itemRows([standing], deps.clock.today(), t)
  const fieldFact = (name: string, value: string | null, note: string | null = null) =>
    value ? [fact(t(`dutyItem.field.${name}`), value, {note})] : []
  const met = readJson(item.met)
  const shown = rows.filter(({withdrawnOn}) => !withdrawnOn)
  const rewords = opened.may.keep && !gapOf(item) && !(await isFixed(deps.db, duty))
  show(ctx, deps, 'duties/item', {
    ...{id, code, state, answer, reason},
    version: item.version,
    title: `${code} ${item.title}`,
    crumbs: [...above.slice(0, -1), {label: code, href: null}],
    lead: dutyName(duty, t),
    badge: row?.badge ?? null,
    demands: demandsOf(item).map((text) => ({text: section?.wordDemand?.(text) ?? text, met: met.includes(text)})),
    doubt: doubtOf(duty, t),
    record: recordNotice(opened),
    evidence: await evidenceShown(opened, rows),
    ...sectionsOf(section, linksOf(opened, shown, await hasOwnAnswer(deps.db, opened), rewords)),
    facts: [
      ...fieldFact('owner', standing.owner ?? t('dutyItem.nobody'), standing.owner && (row?.lacks ?? null)),
      ...fieldFact('dueOn', formatDay(item.dueOn, lang, 'long')),
      ...fieldFact('doneOn', item.doneOn && formatDay(item.doneOn, lang, 'long')),
      ...fieldFact('reason', reason),
    ],
    ...historyModel(history),
  })
}
