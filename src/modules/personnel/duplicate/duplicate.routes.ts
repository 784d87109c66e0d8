// The pages that list possible duplicate personnel files, merge two files, void a file, and show a closed file.

import {type Caller, can, canSome, type Deps, type Translate, translator} from '#core'
import {forbidden, type Message, notFound} from '#lib'
import {loadRemovedRecordTimeline} from '#services/history'
import {formatDay, formatInstant, fullName, isDay, type Lang} from '#thai'
import {type Ctx, correctionReason, fact, formGroup, pageHead, type Routes, show} from '#web'
import {listOfficialEntries} from '../entry/entry.store.ts'
import {entryKinds} from '../entry/entry-kind.ts'
import {toOfficialFormValues} from '../official/change/index.ts'
import {describeDatedRow, readMaskedNationalId, recordPersonnelFileView} from '../official/file/index.ts'
import {formatPositionName, officialPath, officialsPath} from '../official/official.ts'
import {officialHistoryKinds} from '../official/official-correction.ts'
import {findVisibleOfficial} from '../official/official-file.store.ts'
import type {OfficialRow} from '../official/official-row.ts'
import {resolveOfficialStatus} from '../official/official-status.ts'
import {type UnitDirectory, unitDirectory} from '../unit/unit-directory.ts'
import {
  getFileMergeLockVersion,
  mergePersonnelFiles,
  planFileMerger,
  planFileVoiding,
  requireMergeableFile,
  voidPersonnelFile,
} from './duplicate.actions.ts'
import {
  type FileMergeOrVoidObstacles,
  findFilesSharingNameOrBirthDate,
  findOfficialAccountId,
  listOfficialDocumentIds,
  listPossibleDuplicateFileGroups,
} from './duplicate.store.ts'
import {
  canMergeOrVoidFile,
  duplicatesPath,
  type MergedOrVoidedFileTable,
  mergedOrVoidedFilePath,
  mergedOrVoidedFiles,
  personnelFileMergePath,
  voidPersonnelFilePath,
} from './former-file.ts'

type Reader = {caller: Caller; lang: Lang}

const buildCrumbs = (t: Translate) => [
  {label: t('personnel.official.list.title'), href: officialsPath},
  {label: t('duplicate.title'), href: duplicatesPath},
]

const maxFormerFiles = 100

/**
 * Builds the page of possible duplicates. With `of`, it lists files similar to that file; otherwise all files that
 * share a name and birth date, plus merged and voided files.
 */
async function duplicatesPage({db}: Deps, {caller: {ability}, lang}: Reader, of: OfficialRow | null) {
  const t = translator(lang)
  const directory = await unitDirectory(db)
  const groups = of
    ? [[of, ...(await findFilesSharingNameOrBirthDate(db, ability, of))]]
    : await listPossibleDuplicateFileGroups(db, ability)
  const summaryOf = (row: OfficialRow) => ({
    name: fullName(row),
    about: [
      formatDay(row.birthDate, lang, 'short'),
      formatPositionName(row),
      directory.get(row.unitId)?.label,
      resolveOfficialStatus(row),
    ]
      .filter(Boolean)
      .join(' · '),
  })
  const pairs = groups.flatMap((group) => {
    const [kept, ...others] = group.filter((row) => canMergeOrVoidFile(ability, row))
    return kept
      ? others.map((row) => ({
          href: personnelFileMergePath(kept.id, row.id),
          kept: summaryOf(kept),
          other: summaryOf(row),
        }))
      : []
  })
  const former = of
    ? []
    : await mergedOrVoidedFiles.all(db, ability).orderBy('recordedAt', 'desc').limit(maxFormerFiles).execute()
  const title = of ? t('duplicate.of.title', {name: fullName(of)}) : t('duplicate.title')
  const part = of ? 'of' : 'all'
  return {
    ...pageHead(title, ...buildCrumbs(t).slice(0, of ? 2 : 1)),
    lead: t(`duplicate.${part}.lead`),
    pairs,
    empty: {why: t(`duplicate.${part}.none`), todo: t(`duplicate.${part}.todo`), action: null},
    former: former.map((row) => ({
      href: mergedOrVoidedFilePath(row.id),
      name: row.name,
      fate: formatClosureType(row, t),
      at: row.recordedAt,
    })),
  }
}

const formatClosureType = ({officialId}: MergedOrVoidedFileTable, t: Translate) =>
  t(officialId ? 'duplicate.former.merged' : 'duplicate.former.voided')

function buildNotices(
  {problems, dropped}: {problems: Message[]; dropped: FileMergeOrVoidObstacles['dropped']},
  key: string,
  t: Translate,
) {
  const notice = (title: string, texts: string[]) =>
    texts.length === 0
      ? []
      : [
          {
            tone: 'attention',
            title: t(title),
            text: null,
            items: [...new Set(texts)].map((text) => ({text, href: null})),
          },
        ]
  const refusals = problems.map(({key, values}) => t(key, values))
  // A duplicate leave total is not listed as lost, because its figures are merged into the surviving total.
  const lost = dropped.filter(({reference}) => reference.table !== 'officialLeaveTotal')
  const losses = [...Map.groupBy(lost, ({reference}) => reference.group)].map(([group, rows]) =>
    t('duplicate.dropped.count', {group, count: rows.length}),
  )
  return {
    notices: [...notice('duplicate.refused.title', refusals), ...notice(`duplicate.dropped.${key}`, losses)],
    isPossible: problems.length === 0,
  }
}

/**
 * Counts a personnel file's own entries, documents and account. Other records are not counted, because a count could
 * reveal secret records.
 */
async function countFileContents({db}: Deps, {id}: OfficialRow) {
  const kinds = entryKinds.map(({name}) => name)
  const entries = (await listOfficialEntries(db, id, kinds)).filter(({supersededAt}) => supersededAt === null)
  return {
    entries: entries.length,
    documents: (await listOfficialDocumentIds(db, id)).length,
    account: (await findOfficialAccountId(db, id)) ? 1 : 0,
  }
}

const comparedFields = [
  'birthDate',
  'enteredOn',
  'personnelType',
  'positionTitle',
  'positionLevel',
  'positionNumber',
  'unitId',
  'salary',
  'status',
  'education',
  'phone',
  'email',
  'retiresOn',
  'onProbationSince',
  'absentSince',
] as const

function buildFileValues(deps: Deps, row: OfficialRow, contents: object, directory: UnitDirectory, lang: Lang) {
  const t = translator(lang)
  const stored = toOfficialFormValues(row, lang)
  const shown = (field: (typeof comparedFields)[number]): string => {
    const value = String(row[field])
    if (field === 'unitId') return directory.get(value)?.label ?? ''
    return isDay(value) ? formatDay(value, lang, 'short') : String(stored[field])
  }
  return [
    {label: t('duplicate.name'), value: fullName(row)},
    {label: t('official.field.nationalId'), value: readMaskedNationalId(deps, row)},
    ...comparedFields.map((field) => ({label: t(`official.field.${field}`), value: shown(field)})),
    ...Object.entries(contents).map(([name, count]) => ({label: t(`duplicate.count.${name}`), value: String(count)})),
  ]
}

async function mergerPreview(deps: Deps, {lang}: Reader, kept: OfficialRow, other: OfficialRow) {
  const {db, clock} = deps
  const t = translator(lang)
  const directory = await unitDirectory(db)
  const plan = await planFileMerger(db, kept, other, {today: clock.today(), now: clock.now()})
  const mine = await countFileContents(deps, kept)
  const theirs = await countFileContents(deps, other)
  const sum = Object.fromEntries(Object.entries(mine).map(([name, count]) => [name, count + Reflect.get(theirs, name)]))
  const ofKept = buildFileValues(deps, kept, mine, directory, lang)
  const ofOther = buildFileValues(deps, other, theirs, directory, lang)
  const values = buildFileValues(deps, plan.next, sum, directory, lang).map(({label, value}, at) => ({
    label,
    kept: ofKept[at]?.value || null,
    other: ofOther[at]?.value || null,
    next: value || null,
    differs: ofKept[at]?.value !== ofOther[at]?.value,
  }))
  const history = officialHistoryKinds.flatMap((kind) => {
    // Find the history rows that the preview marks as superseded by the merger. Skip a row if the merger only replaces
    // it with a copy that has a start date.
    const aside = plan.superseded[kind].filter(
      (row) => !plan.added[kind].some((it) => it.officialId === row.officialId),
    )
    return [...plan.rows[kind], ...aside].map((row) => ({
      kind: t(`official.dated.what.${kind}`),
      since: row.validFrom,
      ...describeDatedRow(kind, row, directory, {t}),
      from: t(row.officialId === kept.id ? 'duplicate.merger.kept' : 'duplicate.merger.other'),
      superseded: aside.includes(row),
    }))
  })
  return {
    ...buildNotices(plan, 'merger', t),
    files: {
      kept: officialPath(kept.id),
      other: officialPath(other.id),
      swapped: personnelFileMergePath(other.id, kept.id),
    },
    values: values.filter((row) => row.kept !== null || row.other !== null),
    backOn: plan.backOn,
    history,
  }
}

async function voidingPreview(deps: Deps, {lang}: Reader, row: OfficialRow) {
  const directory = await unitDirectory(deps.db)
  const values = buildFileValues(deps, row, await countFileContents(deps, row), directory, lang)
  return {
    ...buildNotices(await planFileVoiding(deps.db, row), 'voiding', translator(lang)),
    facts: values.filter(({value}) => value).map((fact) => ({...fact, href: null, note: null})),
    merger: `${duplicatesPath}?of=${row.id}`,
  }
}

async function formerFilePage(deps: Deps, {caller, lang}: Reader, row: MergedOrVoidedFileTable, into?: OfficialRow) {
  const t = translator(lang)
  const crumbs = buildCrumbs(t).slice(0, can(caller.ability, 'erase', 'Official', row) ? 2 : 1)
  return {
    ...pageHead(row.name, ...crumbs),
    state: {label: formatClosureType(row, t), tone: 'neutral'},
    facts: [
      ...(into ? [fact(t('duplicate.former.into'), fullName(into), {href: officialPath(into.id)})] : []),
      fact(t('duplicate.former.at'), formatInstant(row.recordedAt, lang)),
      fact(t('duplicate.former.by'), row.recordedByName),
      fact(t('duplicate.former.reason'), row.reason),
    ],
    events: await loadRemovedRecordTimeline(
      deps,
      caller,
      {subject: 'Official', id: row.id, readAs: 'FormerFile'},
      lang,
    ),
  }
}

/**
 * Registers the routes for duplicate files. Call it before registering the routes of a single official, whose `:id`
 * pattern matches any word.
 */
export function duplicateRoutes(router: Routes, deps: Deps): void {
  const closable = async ({state: {caller}}: Ctx, id: unknown) =>
    requireMergeableFile(caller, await findVisibleOfficial(deps.db, caller.ability, String(id)))

  router.get(duplicatesPath, async (ctx) => {
    if (!canSome(ctx.state.caller.ability, 'erase', 'Official')) throw forbidden()
    const of = ctx.query.of === undefined ? null : await closable(ctx, ctx.query.of)
    show(ctx, deps, 'personnel/duplicate/index', await duplicatesPage(deps, ctx.state, of))
  })
  router.get(mergedOrVoidedFilePath(':id'), async (ctx) => {
    const {ability} = ctx.state.caller
    const row = await mergedOrVoidedFiles.require(deps.db, ability, String(ctx.params.id), 'read')
    const into = await findVisibleOfficial(deps.db, ability, row.officialId ?? '')
    show(ctx, deps, 'personnel/duplicate/former', await formerFilePage(deps, ctx.state, row, into))
  })

  const form = formGroup(router, deps, {messages: 'duplicate'})
  form('merger', {
    path: personnelFileMergePath(':id', ':other'),
    async load(ctx: Ctx) {
      if (ctx.params.id === ctx.params.other) throw notFound()
      return {kept: await closable(ctx, ctx.params.id), other: await closable(ctx, ctx.params.other)}
    },
    fields: {reason: correctionReason},
    version: ({kept, other}) => getFileMergeLockVersion(kept, other),
    page: ({kept}, t) => ({above: buildCrumbs(t), back: officialPath(kept.id)}),
    view: 'personnel/duplicate/merger',
    async model({kept, other}, {page}, {state}) {
      for (const row of [kept, other]) await recordPersonnelFileView(deps, state.caller, row)
      return {...(await page()), ...(await mergerPreview(deps, state, kept, other))}
    },
    run: (tx, {kept, other}, {reason}, {version}) => mergePersonnelFiles(tx, kept.id, other.id, {reason, version}),
    redirect: (_, {kept}) => officialPath(kept.id),
  })
  form('voiding', {
    path: voidPersonnelFilePath(':id'),
    load: (ctx: Ctx) => closable(ctx, ctx.params.id),
    fields: {reason: correctionReason},
    version: ({version}) => version,
    page: (row, t) => ({
      above: [...buildCrumbs(t).slice(0, 1), {label: fullName(row), href: officialPath(row.id)}],
      back: officialPath(row.id),
    }),
    view: 'personnel/duplicate/voiding',
    async model(row, {page}, {state}) {
      await recordPersonnelFileView(deps, state.caller, row)
      return {...(await page()), ...(await voidingPreview(deps, state, row))}
    },
    run: (tx, {id}, {reason}, {version}) => voidPersonnelFile(tx, id, {reason, version}),
    redirect: (_, {id}) => mergedOrVoidedFilePath(id),
  })
}
