import {assertVersionUnchanged, can, type Deps, type Reader} from '#core'
import {notFound, readJson} from '#lib'
import {listFileViewsByRecord} from '#services/files'
import {loadTimeline, toHistoryViewModel} from '#services/history'
import {collectYearlyReportGenerators} from '#services/live-pages'
import {fiscalYearEnd, formatDay} from '#thai'
import {type Ctx, callout, fact, field, type Routes, show} from '#web'
import {buildFieldError, optionalText, requiredText} from '#web/fields'
import {formatDutyYearName, listDutyEvidence} from '../duty.store.ts'
import {
  type DutyEvidenceTable,
  dutyEvidencePath,
  dutyEvidenceSubject,
  dutyItemPath,
  dutyItemSubject,
  dutyPath,
} from '../duty.ts'
import {
  buildRequirementCheckboxes,
  createDutyFormGroup,
  dutyItemFormOptions,
  dutyReasonFields,
  listMetRequirementIndexes,
  parseItemRequirements,
  validateDatesNotInFuture,
} from '../forms.ts'
import {hooksByDutyKind} from '../hooks-by-kind.ts'
import {addChecklistItem, isChecklistFrozen} from '../list/list.actions.ts'
import {
  checklistEntryFields,
  checkPointsFieldName,
  optionalItemCodeField,
  validateChecklistEntry,
} from '../list/list.fields.ts'
import {withChecklistContext} from '../list/list.routes.ts'
import {isOnChecklist} from '../list/list.ts'
import {buildChecklistWarning, withChecklistWarning} from '../list/warning.ts'
import {findPublishingDeadline, listItaPhases} from '../openness/disclosure.ts'
import {findImprovementTargetCode} from '../pmqa/evaluation.ts'
import {
  buildDutySectionsModel,
  type DutyItemContext,
  type DutyYearContext,
  requireDutyItem,
  requireDutyYear,
} from '../year/load.ts'
import {listAutoCompletionRules} from './completion.ts'
import {addExtraDutyItem, changeDutyItem, reopenDutyItem, saveDutyItemAnswer, waiveDutyItem} from './item.actions.ts'
import {type DutyItemOwner, dutyOwnerOptions, listPossibleItemOwners} from './owner.store.ts'
import {loadDutyItemSummary} from './summary.store.ts'
import {buildDutyItemRows} from './summary.ts'

const hasOwnAnswer = async (db: Reader, {duty, item}: DutyItemContext): Promise<boolean> =>
  item.listed === 1 && Boolean(await hooksByDutyKind[item.kind]?.ownAnswer?.(db, duty))

/** Builds the select field for an item's owner. The action, not the field, validates the choice. */
const ownerField = (owners: DutyItemOwner[]) =>
  field.custom({kind: 'select', label: 'dutyItem.field.owner', options: dutyOwnerOptions(owners)}, requiredText(26))

const itemFields = {
  title: field.text(240),
  demands: field.withSchema(
    field.textarea(4000, {help: 'dutyItem.lines', optional: true}),
    optionalText(4000).transform((text) => [...new Set(text?.split('\n'))].filter(Boolean)),
  ),
  ownerId: ownerField([]),
  dueOn: field.plannedDay(),
}

const withOwners = async ({deps, duty}: DutyYearContext) => ({
  ownerId: ownerField(await listPossibleItemOwners(deps.db, duty.unitId, deps.clock.today())),
})

export function dutyItemRoutes(router: Routes, deps: Deps): void {
  const form = createDutyFormGroup(router, deps, 'dutyItem')
  form('item', {
    path: `${dutyPath(':id')}/item`,
    load: async (ctx: Ctx) => withChecklistContext(await requireDutyYear(ctx, deps, 'edit')),
    page: (_, t) => ({title: t('duty.way.item'), lead: t('duty.lead.item'), verb: t('dutyItem.save')}),
    fields: {...checklistEntryFields(), code: optionalItemCodeField, ...itemFields},
    async adapt(year) {
      const {levels, page} = checklistEntryFields(year.context)
      return {levels, page, ...(await withOwners(year))}
    },
    widgets: ({context}) =>
      Object.fromEntries(context.levels.map((_, at) => [checkPointsFieldName(at), {optional: true}])),
    values: ({duty}) => ({dueOn: findPublishingDeadline(listItaPhases(duty)) ?? fiscalYearEnd(duty.fiscalYear)}),
    check({code, ...input}, {context}) {
      if (code !== null) return validateChecklistEntry({...input, ...(code && {code})}, context)
      const isOfList = input.page || input.levels?.some(({points}) => points?.length)
      return isOfList ? [buildFieldError('code', 'form.required')] : []
    },
    run: (tx, {duty}, {code, levels, page, ...input}) =>
      code ? addChecklistItem(tx, deps, duty.id, {...input, code, levels, page}) : addExtraDutyItem(tx, duty.id, input),
    redirect: dutyItemPath,
    created: true,
  })
  form('edit', {
    ...dutyItemFormOptions(deps, 'edit', 'edit'),
    fields: {
      ...itemFields,
      title: field.asRemovableField(itemFields.title),
      demands: field.asRemovableField(itemFields.demands),
    },
    adapt: async (opened) => ({
      ...(await withOwners(opened)),
      ...(opened.item.listed ? {title: null, demands: null} : {}),
    }),
    merges: true,
    values: ({item}) => ({...item, demands: parseItemRequirements(item).join('\n')}),
    run: (tx, {item}, {title, demands, ...input}, {version}) =>
      changeDutyItem(tx, item.id, version, {...input, title: title ?? item.title, demands: demands ?? []}),
  })
  form('answer', {
    ...dutyItemFormOptions(deps, 'answer', 'answer'),
    async load(ctx: Ctx) {
      const opened = await requireDutyItem(ctx, deps, 'answer')
      if (await hasOwnAnswer(deps.db, opened)) throw notFound()
      return opened
    },
    fields: {
      met: buildRequirementCheckboxes([]),
      answer: field.textarea(8000, {optional: true, rows: 6}),
      done: field.checkbox({label: 'dutyItem.done', help: 'dutyItem.doneHelp', optional: true}),
      doneOn: field.actDay({optional: true, help: 'dutyItem.doneOnHelp'}),
    },
    adapt: ({item}) => ({met: buildRequirementCheckboxes(parseItemRequirements(item))}),
    widgets: ({item}) => ({
      met: parseItemRequirements(item).length > 0 ? {} : null,
      ...(item.recordOn && {done: null, doneOn: null}),
    }),
    values: ({item}) => ({
      met: listMetRequirementIndexes(item),
      answer: item.answer,
      done: item.state === 'done',
      doneOn: item.doneOn,
    }),
    check: ({doneOn}) => validateDatesNotInFuture({doneOn}, deps),
    model: async ({item, duty, t}, {page}) =>
      parseItemRequirements(item).length > 0 ? withChecklistWarning(await page(), duty, t) : page(),
    run(tx, {item}, input, {version}) {
      // Each ticked checkbox is submitted as a position in the item's list of requirements. Reject the form if the item
      // has changed since it was shown, because the positions could now mean other requirements.
      assertVersionUnchanged(item, version)
      return saveDutyItemAnswer(tx, item.id, item.version, input)
    },
  })
  form('waiver', {
    ...dutyItemFormOptions(deps, 'waiver', 'edit'),
    fields: {
      ...dutyReasonFields({help: 'dutyItem.waiverHelp'}),
      waivedOn: field.actDay({optional: true, help: 'dutyItem.doneOnHelp'}),
    },
    values: ({item}) => (item.state === 'waived' ? item : {}),
    check: ({waivedOn}) => validateDatesNotInFuture({waivedOn}, deps),
    run: (tx, {item}, {reason, waivedOn}, {version}) => waiveDutyItem(tx, item.id, version, reason, waivedOn),
  })
  form('reopening', {
    ...dutyItemFormOptions(deps, 'reopening', 'answer'),
    run: (tx, {item}, _, {version}) => reopenDutyItem(tx, item.id, version),
  })

  router.get(dutyItemPath(':id'), (ctx) => showItem(ctx, deps))
}

function listItemActions(
  {item, may, t, deps}: DutyItemContext,
  shown: readonly DutyEvidenceTable[],
  own: boolean,
  rewords: boolean,
) {
  const {id, state} = item
  const answers = may.answer && state !== 'dropped'
  const canEdit = may.keep && state !== 'dropped'
  const offered =
    collectYearlyReportGenerators(deps).has(item.page ?? '') && !shown.some(({page}) => page === item.page)
  const first = state === 'open' && shown.length === 0 && !own
  const link = (shows: boolean, name: string, next = false) =>
    shows ? [{name, label: t(`dutyItem.way.${name}`), href: `${dutyItemPath(id)}/${name}`, next}] : []
  return [
    ...link(answers, 'page', state === 'open' && offered && !own),
    ...link(answers, 'file', first && !offered),
    ...link(answers, 'link', first && !offered),
    ...link(answers && !own, 'answer', state === 'open' && !first),
    ...link(canEdit, 'edit', state === 'open' && item.ownerId === null),
    ...link(canEdit && state === 'open', 'waiver'),
    ...link(answers && state === 'waived', 'reopening'),
    ...link(rewords, 'wording'),
    ...link(rewords && isOnChecklist(item), 'removal'),
  ]
}

async function buildEvidenceModels(
  {deps, caller, duty, may, t, item}: DutyItemContext,
  rows: readonly DutyEvidenceTable[],
) {
  const answers = can(caller.ability, 'answer', dutyItemSubject, item)
  const ids = rows.flatMap(({id, withdrawnOn}) => (answers || !withdrawnOn ? id : []))
  const files = await listFileViewsByRecord(deps, dutyEvidenceSubject, ids, t)
  const pages = collectYearlyReportGenerators(deps)
  return rows.map(({id, form, title, url, page, fiscalYear, onDay, withdrawnOn, reason, recordedByName}) => {
    const isFrozen = duty.closedOn !== null && item.state !== 'dropped'
    const gone = form === 'page' && !isFrozen && !pages.has(page ?? '')
    const about = form === 'page' ? (isFrozen ? 'frozen' : gone ? 'gone' : 'live') : form
    return {
      ...{id, form, title, url, onDay, withdrawnOn, reason, gone},
      href: form === 'page' && !gone && !withdrawnOn ? dutyEvidencePath(id) : null,
      note: t(`dutyItem.about.${about}`, {
        day: onDay,
        by: recordedByName,
        year: fiscalYear ?? '',
        closedOn: duty.closedOn ?? '',
      }),
      files: files.get(id) ?? [],
      withdraw:
        may.answer && !withdrawnOn && item.state !== 'dropped' ? `${dutyItemPath(item.id)}/withdrawal/${id}` : null,
    }
  })
}

/**
 * Builds the notice that tells the user which record, such as an approved plan, marks this item as done automatically.
 * Returns null if no module defines the rule named in the item's `doneBy`.
 */
function recordNotice({item: {doneBy, recordOn, state}, deps, t}: DutyItemContext) {
  if (!listAutoCompletionRules(deps.modules).some(([name]) => name === doneBy)) return null
  if (!recordOn && state !== 'open') return null
  const text = t(recordOn ? 'dutyItem.byRecord' : 'dutyItem.awaitsRecord', {record: t(`dutyItem.record.${doneBy}`)})
  return callout(recordOn ? 'good' : 'info', null, text)
}

async function showItem(ctx: Ctx, deps: Deps): Promise<void> {
  const opened = await requireDutyItem(ctx, deps)
  const {item, duty, caller, lang, t, above} = opened
  const {id, code, state, answer, reason} = item
  const [summary, rows, section, history] = await Promise.all([
    loadDutyItemSummary(deps.db, id),
    listDutyEvidence(deps.db, 'itemId', id),
    hooksByDutyKind[item.kind]?.item?.(opened, item),
    loadTimeline(deps, caller, dutyItemSubject, id, lang, 5),
  ])
  const [row] = buildDutyItemRows([summary], deps.clock.today(), t)
  const fieldFact = (name: string, value: string | null, note: string | null = null) =>
    value ? [fact(t(`dutyItem.field.${name}`), value, {note})] : []
  const met = readJson(item.met)
  const shown = rows.filter(({withdrawnOn}) => !withdrawnOn)
  const rewords = opened.may.keep && !findImprovementTargetCode(item) && !(await isChecklistFrozen(deps.db, duty))
  show(ctx, deps, 'duties/item', {
    ...{id, code, state, answer, reason},
    version: item.version,
    title: `${code} ${item.title}`,
    crumbs: [...above.slice(0, -1), {label: code, href: null}],
    lead: formatDutyYearName(duty, t),
    badge: row?.badge ?? null,
    demands: parseItemRequirements(item).map((text) => ({
      text: section?.wordDemand?.(text) ?? text,
      met: met.includes(text),
    })),
    doubt: buildChecklistWarning(duty, t),
    record: recordNotice(opened),
    evidence: await buildEvidenceModels(opened, rows),
    ...buildDutySectionsModel(section, listItemActions(opened, shown, await hasOwnAnswer(deps.db, opened), rewords)),
    facts: [
      ...fieldFact('owner', summary.owner ?? t('dutyItem.nobody'), summary.owner && (row?.lacks ?? null)),
      ...fieldFact('dueOn', formatDay(item.dueOn, lang, 'long')),
      ...fieldFact('doneOn', item.doneOn && formatDay(item.doneOn, lang, 'long')),
      ...fieldFact('reason', reason),
    ],
    ...toHistoryViewModel(history),
  })
}
