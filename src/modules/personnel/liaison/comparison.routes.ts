import {type Ability, canSome, type Deps, type Translate} from '#core'
import {notFound, readJson} from '#lib'
import {buildImportFormOptions, buildImportPanel, findUploadedTable, tableUploadField} from '#services/imports'
import {serveList} from '#services/lists'
import {
  buildCheckboxListPage,
  bulkSelectionFields,
  type Ctx,
  checkboxListPageSize,
  confirmButton,
  createRecordByIdLoader,
  type FormViewContext,
  field,
  formGroup,
  type Input,
  parseQueryParams,
  type Routes,
  readPageOffset,
  toRowSelection,
  toUntranslatedOptions,
  translatorFor,
  validateRowSelection,
  withdrawalForm,
} from '#web'
import {buildFieldError, choiceFilter, readFilters, requiredChoice} from '#web/fields'
import {hideUnusedConfirmationCheckbox, unusualValueConfirmationFields} from '../official/unusual.ts'
import {unitDirectory} from '../unit/unit-directory.ts'
import {comparisonWithdrawal, removeComparison} from './comparison.actions.ts'
import {comparisonList} from './comparison.list.ts'
import {countDifferences, selectDifferences} from './comparison.store.ts'
import {comparedFields, maxComparedRows} from './comparison.ts'
import {decideDifferences} from './difference.actions.ts'
import {buildComparisonDifferenceRow, formatNameAndDateByline} from './difference.page.ts'
import {
  comparisonPath,
  comparisons,
  comparisonsPath,
  externalPersonnelSystems,
  liaisonCrumb,
  staffComparisonScopes,
} from './liaison.ts'

const uploadFields = {
  system: field.custom(
    {kind: 'radios', options: toUntranslatedOptions(externalPersonnelSystems)},
    requiredChoice(externalPersonnelSystems),
  ),
  covers: field.radios(staffComparisonScopes, 'comparison.covers'),
  file: tableUploadField('listed.file', maxComparedRows),
}

const sides = ['ours', 'theirs'] as const

const decisionFields = {
  ...bulkSelectionFields,
  right: field.custom({kind: 'radios'}, requiredChoice(sides)),
  since: field.date({help: 'comparison.sinceHelp', optional: true}),
  isCorrection: field.checkbox({label: 'comparison.isCorrection', optional: true}),
  ...unusualValueConfirmationFields,
}

export function comparisonRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {messages: 'comparison', back: () => comparisonsPath})
  const readable = createRecordByIdLoader(deps, comparisons, 'read')
  serveList(router, deps, comparisonList)
  form('send', {
    path: `${comparisonsPath}/new`,
    load: requireComparePermission,
    fields: uploadFields,
    values: () => ({covers: 'named'}),
    page: (_, t) => ({
      title: t('comparison.add'),
      above: [liaisonCrumb(t)],
      lead: t('comparison.addLead'),
      verb: t('comparison.send'),
    }),
    check: ({file}) => (file ? [] : [buildFieldError('file', 'table.problem.noFile')]),
    ...buildImportFormOptions(deps, 'comparison', (_, {system, covers}: Input<typeof uploadFields>) => ({
      system,
      covers,
    })),
  })
  form('decide', {
    path: comparisonPath(':id'),
    load: readable,
    fields: decisionFields,
    widgets: ({system}, t, ctx) =>
      readRequest(ctx).state === 'open'
        ? {right: {options: sides.map((value) => ({value, label: t(`comparison.right.${value}`, {system})}))}}
        : {right: null, since: null, isCorrection: null},
    view: 'personnel/liaison/comparison',
    model: (row, shown, ctx) =>
      comparisonPage(ctx, deps, row, {...shown, form: hideUnusedConfirmationCheckbox(shown.form, shown.state)}),
    check: validateRowSelection,
    run: async (tx, {id}, input, {ctx}) => ({
      right: input.right,
      count: await decideDifferences(tx, deps.keys, id, readRequest(ctx).about, {
        ...input,
        ticks: toRowSelection(input),
      }),
    }),
    redirect: (_, {id}, ctx) => viewPath(id, 'open', readRequest(ctx).about),
    flash: ({right, count}) => ({key: `comparison.said.${right}`, values: {count}}),
  })
  form('withdrawal', {
    path: `${comparisonPath(':id')}/withdrawal`,
    load: createRecordByIdLoader(deps, comparisons, 'edit'),
    ...withdrawalForm(deps, comparisonWithdrawal),
    page: ({id, system, fileName}, t) => ({
      above: [{label: t('comparison.titleOf', {system, fileName}), href: comparisonPath(id)}],
      grave: true,
    }),
    flash: 'comparison.said.removed',
  })
  form('remove', {
    postTo: `${comparisonPath(':id')}/removal`,
    run: (tx, _, __, {param}) => removeComparison(tx, param('id')),
    flash: 'comparison.said.removed',
  })
}

const mayCompare = (ability: Ability) => canSome(ability, 'edit', 'Comparison')

function requireComparePermission(ctx: Ctx): Ctx {
  if (!mayCompare(ctx.state.caller.ability)) throw notFound()
  return ctx
}

const states = ['open', 'corrected', 'toKey', 'keyed', 'unread'] as const
const differenceTypes = [...comparedFields, 'onlyHere', 'onlyThere']

function readRequest(ctx: Ctx) {
  const {view = 'open', about = null} = readFilters(parseQueryParams(ctx), {
    view: choiceFilter(states),
    about: choiceFilter(differenceTypes),
  })
  return {state: view, about}
}

const viewPath = (id: string, state: string, about: string | null = null) =>
  `${comparisonPath(id)}?view=${state}${about ? `&about=${about}` : ''}`

const unreadCallout = (id: string, t: Translate) => ({
  tone: 'attention',
  title: t('comparison.someUnread'),
  text: null,
  items: [{text: t('comparison.seeUnread'), href: viewPath(id, 'unread')}],
})

type Comparison = Awaited<ReturnType<typeof comparisons.require>>

async function comparisonPage(ctx: Ctx, deps: Deps, comparison: Comparison, shown: FormViewContext) {
  const {id, system, fileName, people, alike, compared, covers} = comparison
  const {ability, actor} = ctx.state.caller
  const t = translatorFor(ctx)
  const before = readPageOffset(ctx)
  const {state, about} = readRequest(ctx)
  const which = {comparisonId: id, state, ...(about && {about})}
  const rows = await selectDifferences(deps.db, ability, which)
    .limit(checkboxListPageSize + 1)
    .offset(before)
    .execute()
  const counts = await countDifferences(deps.db, ability, {comparisonId: id}, actor.officialId)
  const among = (one: string, field: string | null) =>
    counts.filter((each) => each.state === one && (field === null || each.about === field))
  const tab = (label: string, one: string, field: string | null, current: boolean) => ({
    label: t('liaison.counted', {label: t(label), count: among(one, field).reduce((sum, {count}) => sum + count, 0)}),
    href: viewPath(id, one, field),
    current,
  })
  const ofStates = states.map((each) => tab(`comparison.state.${each}`, each, null, each === state))
  const ofFields = [null, ...differenceTypes.filter((each) => each === about || among(state, each).length > 0)].map(
    (each) => tab(each ? `comparison.about.${each}` : 'comparison.allFields', state, each, each === about),
  )
  const isUntouched = counts.every((each) => each.state === 'open' || each.state === 'unread')
  const fields = readJson<string[]>(compared)
    .map((each) => t(`comparison.about.${each}`))
    .join(', ')
  const isSettled = state !== 'open' && state !== 'unread'
  const total = among(state, about).reduce((sum, {count, own}) => sum + count - own, 0)
  const removal = {
    action: `${comparisonPath(id)}/removal`,
    label: t('comparison.remove'),
    what: t('comparison.removeWhat'),
  }
  const place = {
    title: t('comparison.titleOf', {system, fileName}),
    crumbs: [liaisonCrumb(t), {label: fileName, href: null}],
    lead: t('comparison.lead', {
      people,
      alike,
      fields: fields || t('layout.none'),
      covers: t(`comparison.covers.${covers}`),
    }),
    address: viewPath(id, state, about),
    tabs: [
      {label: t('comparison.field.state'), tabs: ofStates},
      ...(ofFields.length > 1 ? [{label: t('comparison.field.about'), tabs: ofFields}] : []),
    ],
    heads: [
      'name',
      ...(state === 'unread' ? ['row', 'problem'] : ['about', 'ours', 'theirs']),
      ...(isSettled ? ['by'] : []),
    ].map((each) => `comparison.field.${each}`),
    none: t('comparison.noRows'),
    act: state === 'open' ? {verb: t('comparison.decide'), total} : null,
    unread: state === 'open' && among('unread', null).length > 0 ? unreadCallout(id, t) : null,
    reading: buildImportPanel(ctx, await findUploadedTable(deps, id), isUntouched),
    withdrawal: isUntouched ? null : `${comparisonPath(id)}/withdrawal`,
    removal: isUntouched ? confirmButton({...removal, danger: true}, t) : null,
  }
  const locale = {directory: await unitDirectory(deps.db), lang: ctx.state.lang, t}
  const items = rows.map((row) => {
    const {cells, ...who} = buildComparisonDifferenceRow(row, locale)
    const isOwn = row.officialId !== null && row.officialId === actor.officialId
    const by = isSettled ? [formatNameAndDateByline(row.settledByName, row.settledOn, t)] : []
    return {...who, ...(isOwn && {id: null, under: t('liaison.own')}), cells: [...cells, ...by]}
  })
  return buildCheckboxListPage(place, items, before, shown, t)
}
