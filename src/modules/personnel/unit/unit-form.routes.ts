import {readFile} from 'node:fs/promises'
import {type Action, can, canSome, type Deps, type Translate} from '#core'
import {forbidden, orNotFound} from '#lib'
import {buildImportFormOptions, tableUploadField} from '#services/imports'
import {
  type Ctx,
  correctionForm,
  type FormModel,
  type FormState,
  type FormViewContext,
  field,
  formGroup,
  idParam,
  pageHead,
  type Routes,
  translatorFor,
  withQuery,
} from '#web'
import {buildFieldError} from '#web/fields'
import {describeLatestChange, latestChangeCorrectionFields, validateLatestChangeCorrection} from '../latest-change.ts'
import {officialsPath} from '../official/official.ts'
import {positionsPath} from '../position/position.ts'
import {closeUnit, createUnit, mergeUnit, moveUnit, renameUnit, unitChangeCorrection} from './unit.actions.ts'
import {newUnitFields, unitChangeDateField, unitMoveFields, unitRenameFields} from './unit.fields.ts'
import {allUnits, findVisibleUnit, loadLatestUnitState} from './unit.store.ts'
import {collectUnitSubtree, exampleUnitsCsvUrl, type Unit, unitKinds, unitsPath} from './unit.ts'
import {loadUnitClosureBlockers} from './unit-closure.store.ts'
import {buildUnitDirectory, sortSiblingUnits, type UnitDirectory} from './unit-directory.ts'
import {unitImportFormat} from './unit-table-form.ts'

/**
 * The texts and hyperlinks of a form page that creates or changes a unit. `follows` lists the consequences of the
 * change.
 */
type PageLayout = {title: string; submit: string; action: string; back: string; follows: string[]}

const unitChangePage = (
  {title, ...place}: PageLayout,
  {unit, directory}: {unit: Unit | null; directory: UnitDirectory},
  {form, state}: FormViewContext,
  t: Translate,
) => ({
  ...pageHead(
    title,
    {label: t('personnel.unit.many'), href: unitsPath},
    ...(unit ? [{label: unit.name, href: `${unitsPath}/${unit.id}`}] : []),
  ),
  lead: unit ? (directory.get(unit.id)?.label ?? unit.name) : null,
  action: place.action,
  back: place.back,
  submit: place.submit,
  follows: place.follows,
  refused: refusedNotice(state, directory, t),
  blocked: null,
  form,
})

/**
 * After a conflict, shows the other person's version beside what was typed, so that whoever sends the form again has
 * seen both.
 */
function refusedNotice({refused, detail}: FormState, directory: UnitDirectory, t: Translate) {
  if (!refused) return null
  const theirs = detail.theirs as Unit | undefined
  const item = (label: string, value: string | null) => ({
    text: `${t(label)}${t('layout.colon')}${value ?? '-'}`,
    href: null,
  })
  const items = theirs
    ? [
        item('personnel.unit.name', theirs.name),
        item('personnel.unit.abbreviation', theirs.abbreviation),
        item('personnel.unit.ministry', theirs.ministry),
        item('personnel.unit.belongsTo', directory.get(theirs.parentId ?? '')?.name ?? null),
        item('personnel.unit.reportsTo', directory.get(theirs.reportsToId ?? '')?.name ?? null),
      ]
    : []
  return {tone: 'attention', title: null, text: t(refused.key, refused.values), items}
}

type UnitContents = {people: number; posts: number; units: readonly Unit[]}

const postsOf = ({id}: Unit) => withQuery(positionsPath, {unit: id})

/**
 * Builds the notice that a unit cannot be closed while it has people, positions or subunits, with links to them and to
 * a merger. Returns null for an empty unit.
 */
function buildClosureBlockers(unit: Unit, {people, posts, units}: UnitContents, t: Translate) {
  if (people === 0 && posts === 0 && units.length === 0) return null
  const list = withQuery(officialsPath, {unit: unit.id})
  return {
    notice: {
      tone: 'attention',
      title: t('personnel.unit.notEmpty', {people, posts, units: units.length}),
      text: t('personnel.unit.emptyFirst'),
      items: [
        ...(people > 0 ? [{text: t('personnel.unit.peopleInside', {count: people}), href: list}] : []),
        ...(posts > 0 ? [{text: t('personnel.unit.postsInside', {count: posts}), href: postsOf(unit)}] : []),
        ...sortSiblingUnits(units).map((each) => ({text: each.name, href: `${unitsPath}/${each.id}`})),
      ],
    },
    merge: {label: t('personnel.unit.mergeInstead'), href: `${unitsPath}/${unit.id}/merger`},
  }
}

type Loaded = {unit: Unit; units: Unit[]; directory: UnitDirectory}

const view = 'personnel/unit/form'
const pathOf = (id: string) => `${unitsPath}/${id}`

/** Lists the province's open units in tree order, as options for a parent. Excludes `without` and what is below it in `trees`. */
function parentOptions(
  directory: UnitDirectory,
  provinceId: string,
  without: string | null = null,
  trees: readonly ('belongs-to' | 'reports-to')[] = ['belongs-to'],
) {
  const units = [...directory.values()]
  const own = new Set(without === null ? [] : trees.flatMap((tree) => [...collectUnitSubtree(units, without, tree)]))
  const open = units.filter((unit) => unit.provinceId === provinceId && unit.closedOn === null && !own.has(unit.id))
  return {options: open.map((unit) => ({value: unit.id, label: unit.label}))}
}

/** The forms that change units, each at its own address. */
export function unitFormRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {messages: 'personnel.unit'})
  form('new', {
    path: pathOf('new'),
    postTo: unitsPath,
    async load({query, state: {caller, body}}: Ctx) {
      if (!canSome(caller.ability, 'open', 'Unit')) throw forbidden()
      const units = await allUnits(deps.db)
      const mine = units.filter((unit) => unit.closedOn === null && can(caller.ability, 'open', 'Unit', unit))
      const [first] = mine
      if (!first) throw forbidden()
      const parent = mine.find(({id}) => id === query.parent || id === body.parentId)
      return {parent, provinceId: (parent ?? first).provinceId, directory: buildUnitDirectory(units)}
    },
    fields: newUnitFields,
    widgets({directory, provinceId}) {
      const above = parentOptions(directory, provinceId)
      return {parentId: above, reportsToId: above}
    },
    values: ({parent}) => ({parentId: parent?.id, ministry: parent?.ministry, since: deps.clock.today()}),
    view,
    model({parent, directory}, shown, ctx) {
      const t = translatorFor(ctx)
      const texts = {title: t('personnel.unit.open'), submit: t('personnel.unit.openSubmit'), follows: []}
      const back = parent ? pathOf(parent.id) : unitsPath
      return unitChangePage({...texts, action: unitsPath, back}, {unit: null, directory}, shown, t)
    },
    run: async (tx, _, input) => ({id: await createUnit(tx, input), name: input.name}),
    redirect: ({id}) => pathOf(id),
    flash: ({name}) => ({key: 'personnel.unit.said.opened', values: {name}}),
    created: true,
  })
  // Importing the province's units from a table is the first step of a new installation.
  router.get(`${unitsPath}/import/example.csv`, (ctx) => sendExample(ctx))
  form('import', {
    path: `${unitsPath}/import`,
    load: requireImport,
    fields: {file: tableUploadField('personnel.unit.import.file', unitImportFormat.maxRows)},
    view: 'personnel/unit/import',
    model: (_, {form}, ctx) => importPage(ctx, form),
    ...buildImportFormOptions(deps, 'units'),
  })
  changeRoutes(router, deps)
  formGroup(router, deps, {
    messages: 'personnel.unit',
    keyOf: () => 'personnel.mistake',
    async load(ctx: Ctx) {
      const {unit, directory} = await loadUnit(ctx, deps, 'move')
      return {...unit, directory}
    },
    above: (unit) => [{label: unit.name, href: pathOf(unit.id)}],
  })('mistake', {
    path: `${pathOf(':id')}/mistake`,
    ...correctionForm(deps, unitChangeCorrection),
    fields: latestChangeCorrectionFields,
    check: validateLatestChangeCorrection,
    async follows(db, {id, directory}, t) {
      const state = await loadLatestUnitState(db, id)
      return [
        describeLatestChange(state, t),
        {label: t('personnel.unit.name'), value: state.name},
        {label: t('personnel.unit.belongsTo'), value: directory.get(state.parentId ?? '')?.name ?? null},
        {label: t('personnel.unit.closed'), value: t(state.closed ? 'layout.yes' : 'layout.no')},
      ]
    },
  })
}

function changeRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<Loaded>(router, deps, {
    messages: 'personnel.unit',
    flashOf: (name) => `personnel.unit.said.${name}`,
    back: ({unit}) => pathOf(unit.id),
  })
  type Follows = (record: Loaded, t: Translate) => string[] | Promise<string[]>
  const change = (name: string, action: Action<'Unit'>, follows: Follows = () => []) => ({
    path: `${pathOf(':id')}/${name}`,
    load: (ctx: Ctx) => loadUnit(ctx, deps, action),
    requireOpen({unit}: Loaded) {
      if (unit.closedOn !== null) throw forbidden()
    },
    version: ({unit}: Loaded) => unit.version,
    view,
    async model(record: Loaded, shown: FormViewContext, ctx: Ctx) {
      const t = translatorFor(ctx)
      const back = pathOf(record.unit.id)
      const texts = {title: t(`personnel.unit.verb.${action}`), submit: t(`personnel.unit.${action}Submit`)}
      const place = {...texts, action: `${back}/${name}`, back, follows: await follows(record, t)}
      return unitChangePage(place, record, shown, t)
    },
    requireVersion: true as const,
  })
  form('naming', {
    ...change('naming', 'rename'),
    fields: unitRenameFields,
    merges: true,
    values: ({unit}) => unit,
    check: (input) =>
      input.manner === 'change' && input.since === null ? [buildFieldError('since', 'form.required')] : [],
    run: (tx, {unit}, input, {version}) => renameUnit(tx, unit.id, {...input, version}),
  })
  form('placing', {
    ...change('placing', 'move', (_, t) => [t('personnel.unit.moveFollows')]),
    fields: unitMoveFields,
    widgets({unit, directory}) {
      const {options} = parentOptions(directory, unit.provinceId, unit.id, ['reports-to'])
      return {
        parentId: parentOptions(directory, unit.provinceId, unit.id),
        reportsToId: {options: options.filter(({value}) => unit.kind !== 'audit-unit' || value === unit.provinceId)},
      }
    },
    values: ({unit: {parentId, reportsToId}}) => ({
      parentId,
      reportsToId: reportsToId === parentId ? null : reportsToId,
    }),
    run: (tx, {unit}, input, {version}) => moveUnit(tx, unit.id, {...input, version}),
  })
  form('merger', {
    ...change('merger', 'merge', async ({unit, units}, t) => {
      const inside = await loadUnitClosureBlockers(deps.db, unit, units)
      return [
        t('personnel.unit.mergeFollowsPeople', {count: inside.people}),
        t('personnel.unit.mergeFollowsPosts', {count: inside.posts}),
        t('personnel.unit.mergeFollowsParts', {count: inside.units.length}),
        t('personnel.unit.mergeFollowsClosed', {unit: unit.name}),
      ]
    }),
    fields: {intoId: field.reference({label: 'personnel.unit.mergeInto'}), since: unitChangeDateField},
    widgets: ({unit, directory}) => ({
      intoId: parentOptions(directory, unit.provinceId, unit.id, ['belongs-to', 'reports-to']),
    }),
    run: (tx, {unit}, input, {version}) => mergeUnit(tx, unit.id, {...input, version}),
  })
  const closure = change('closure', 'close', (_, t) => [t('personnel.unit.closeFollows')])
  form('closure', {
    ...closure,
    fields: {since: unitChangeDateField},
    async model(record, shown, ctx) {
      const blocked = buildClosureBlockers(
        record.unit,
        await loadUnitClosureBlockers(deps.db, record.unit, record.units),
        translatorFor(ctx),
      )
      return {...(await closure.model(record, shown, ctx)), ...(blocked && {refused: null, blocked})}
    },
    run: (tx, {unit}, input, {version}) => closeUnit(tx, unit.id, {...input, version}),
  })
}

async function loadUnit(ctx: Ctx, {db}: Deps, action: Action<'Unit'>): Promise<Loaded> {
  const {ability} = ctx.state.caller
  const unit = orNotFound(await findVisibleUnit(db, ability, idParam(ctx)))
  if (!can(ability, action, 'Unit', unit)) throw forbidden()
  const units = await allUnits(db)
  return {unit, units, directory: buildUnitDirectory(units)}
}

function requireImport(ctx: Ctx): void {
  if (!canSome(ctx.state.caller.ability, 'import', 'Unit')) throw forbidden()
}

/** Sends the example CSV of units, starting with the byte order mark that Excel needs to recognise UTF-8. */
async function sendExample(ctx: Ctx): Promise<void> {
  requireImport(ctx)
  ctx.attachment('units.csv')
  ctx.body = `\uFEFF${await readFile(exampleUnitsCsvUrl, 'utf8')}`
}

function importPage(ctx: Ctx, form: FormModel) {
  const t = translatorFor(ctx)
  return {
    ...pageHead(t('personnel.unit.import.title'), {label: t('personnel.unit.many'), href: unitsPath}),
    action: `${unitsPath}/import`,
    back: unitsPath,
    example: `${unitsPath}/import/example.csv`,
    submit: t('personnel.unit.import.submit'),
    columns: unitImportFormat.columns.map(({field: name, heading}) => ({
      heading,
      name,
      means: t(`personnel.unit.import.column.${name}`),
    })),
    kinds: unitKinds.map((kind) => ({kind, means: t(`personnel.unit.kinds.${kind}`)})),
    form,
  }
}
