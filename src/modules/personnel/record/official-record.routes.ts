import {can, canOn, type Deps, translator} from '#core'
import {notFound} from '#lib'
import {showDocument} from '#services/documents'
import {addDays, type Day, formatBaht, formatDay, fullName} from '#thai'
import {type Ctx, idParam, queryOf, type Routes, withQuery} from '#web'
import {mayRead} from '../entry/entry.actions.ts'
import {entriesOf} from '../entry/entry.store.ts'
import {entriesOn, type Moment} from '../entry/entry.ts'
import {entryKinds} from '../entry/entry-kind.ts'
import {besideOf, daysOf, whatOf} from '../entry/entry-summary.ts'
import {maskedIdOf, noteFileViewed, type OfficialFile} from '../official/file/index.ts'
import {datedThen, officialThen} from '../official/moment/moment.file.ts'
import {readMoment} from '../official/moment/moment.page.ts'
import {officialPath, postName} from '../official/official.ts'
import {datedRowsOf, visibleOfficial} from '../official/official-file.store.ts'
import {statusOf} from '../official/official-status.ts'
import {readStudyingOfficials, withStudyLeave} from '../official/study-leave.store.ts'
import {breaksInFile, lastingBreak} from '../official/tenure/index.ts'
import {numbersByRow, ordersKnown} from '../order/list/list.official.ts'
import {labelOn, unitDirectory} from '../unit/unit-directory.ts'
import {moveSection} from './move.paper.ts'
import {keeperOfPost} from './official-record.store.ts'
import {mayPrintMove, mayPrintRecord} from './official-record.ts'


/** Official papers are in Thai for every reader. */
const locale = {t: translator('th'), lang: 'th' as const}
const {t} = locale

type RecordRead = {
  file: Pick<OfficialFile, 'row' | 'rows' | 'entries' | 'directory' | 'maskedId' | 'studying'>
  moment: Moment | null
  today: Day
  /** The order behind each dated row, if the reader may know it. */
  orders: ReadonlyMap<string, string>
  /** Who keeps the ก.พ.7 register, if known. */
  keeper: string | null
}

const day = (of: Day | null): string => (of === null ? t('official.paper.notKnown') : formatDay(of, 'th', 'long'))

function recordDocument({file, moment, today, orders, keeper}: RecordRead) {
  const at = moment ?? {asOf: today, knownOn: null}
  const row = officialThen(file, at, today)
  const name = fullName(row)
  const path = officialPath(row.id)
  const listed = (kind: string) => rowsOf(file.entries, kind, at)
  const degrees = listed('education')
  const gone = lastingBreak(breaksInFile(file.row.enteredOn, datedThen(file.rows, at).status))
  const lastDayHere = gone?.from ? addDays(gone.from, -1) : at.asOf
  return {
    title: t('official.paper.title', {name}),
    crumbs: [],
    back: withQuery(path, moment ? [['asOf', moment.asOf]] : []),
    heading: t('official.paper.heading'),
    name,
    asOf: moment?.knownOn
      ? t('official.paper.knownOn', {day: at.asOf, known: moment.knownOn})
      : t('official.paper.asOf', {day: at.asOf}),
    notRegister: t('official.paper.notRegister'),
    keeper: keeper === null ? t('official.paper.keeperUnknown') : t('official.paper.keeper', {keeper}),
    facts: [
      {label: t('official.field.nationalId'), value: file.maskedId ?? t('official.paper.notKnown')},
      {label: t('official.field.birthDate'), value: day(file.row.birthDate)},
      {label: t('official.field.enteredOn'), value: day(file.row.enteredOn)},
      {label: t('official.field.personnelType'), value: row.personnelType},
      {label: t('official.field.unitId'), value: labelOn(file.directory, row.unitId, lastDayHere) ?? ''},
      {label: t('official.field.status'), value: statusOf(withStudyLeave(row, file.studying))},
      {label: t('official.field.retiresOn'), value: day(gone ? gone.from : file.row.retiresOn)},
    ],
    education: degrees.length > 0 || moment ? degrees : typedEducation(file.row.education),
    training: listed('training'),
    penalties: listed('penalty'),
    service: serviceRows({file, at, orders}),
    decorations: listed('decoration'),
    licences: listed('licence'),
    contracts: listed('contract'),
    wages: listed('wage'),
    names: listed('name'),
    none: t('official.paper.none'),
  }
}

/** Builds the row for education entered as free text. It has no date, so it appears only in a printout as of today. */
const typedEducation = (education: string | null) =>
  education === null ? [] : [{days: t('official.paper.notKnown'), what: education, beside: ''}]

/** Entries of a kind as of a moment, earliest first, as usual on paper. */
function rowsOf(entries: OfficialFile['entries'], name: string, at: Moment) {
  const kind = entryKinds.find((each) => each.name === name)
  if (!kind) throw new Error(`no kind of entry ${name}`)
  const own = entries.filter((entry) => entry.kind === name)
  return entriesOn(own, kind, at)
    .reverse()
    .map(({entry}) => ({
      days: daysOf(entry, locale) ?? t('official.paper.notKnown'),
      what: whatOf(kind, entry, locale),
      beside: besideOf(kind, entry, locale) ?? '',
    }))
}

type Serving = {file: RecordRead['file']; at: Moment; orders: RecordRead['orders']}

/** Posts, pay and status in one table by day, each change with its order. */
function serviceRows({file, at, orders}: Serving) {
  const {posting, salary, status} = datedThen(file.rows, at)
  const of = (rows: readonly {id: string; validFrom: Day | null}[]) => rows.map(({id, validFrom}) => ({id, validFrom}))
  const all = [...of(posting), ...of(salary), ...of(status)]
  const days = [...new Set(all.map(({validFrom}) => validFrom))].sort((a, b) => ((a ?? '') < (b ?? '') ? -1 : 1))
  const rows = days.map((on) => {
    // Omit a posting from the time before the official moved in, because a newcomer's file shows the local position for
    // that time too.
    const wasElsewhere = status.find(({validFrom}) => (validFrom ?? '') <= (on ?? ''))?.isElsewhere
    const post = wasElsewhere ? undefined : posting.find(({validFrom}) => validFrom === on)
    const pay = salary.find(({validFrom}) => validFrom === on)
    const state = status.find(({validFrom}) => validFrom === on)
    const rests = [post, pay, state].flatMap((row) => (row && orders.get(row.id)) ?? [])
    return {
      on: on === null ? t('official.paper.before') : formatDay(on, 'th', 'short'),
      what: [
        post && postName(post),
        post?.positionNumber && t('official.dated.number', {number: post.positionNumber}),
        post && labelOn(file.directory, post.unitId, on),
        state && statusOf(state),
      ]
        .filter(Boolean)
        .join(' '),
      pay: typeof pay?.salary === 'number' ? formatBaht(pay.salary) : '',
      orders: [...new Set(rests)].join(', '),
    }
  })
  return rows.filter(({what, pay}) => what || pay)
}

/**
 * The route that prints an official's record as of a date. The printout uses the headings of the legal register
 * (ก.พ.7), and states that it is not that register.
 */
export function recordRoutes(router: Routes, deps: Deps): void {
  router.get('/personnel/officials/:id/record', (ctx) => printRecord(ctx, deps))
}

async function printRecord(ctx: Ctx, deps: Deps): Promise<void> {
  const {db} = deps
  const {ability} = ctx.state.caller
  const id = idParam(ctx)
  const row = await visibleOfficial(db, ability, id)
  if (!row || !mayPrintRecord(canOn(ability, 'read', 'Official', row))) throw notFound()
  const isForNewOffice = queryOf(ctx).for === 'new-office'
  if (isForNewOffice && !mayPrintMove(ctx.state.caller, row)) throw notFound()
  await noteFileViewed(deps, ctx.state.caller, row)
  const today = deps.clock.today()
  const {moment} = readMoment(isForNewOffice ? {} : queryOf(ctx), today)
  const kinds = entryKinds.filter((kind) => !kind.narrow && mayRead(ability, kind, row)).map(({name}) => name)
  const entries = await entriesOf(db, id, kinds)
  const orders = await ordersKnown(db, ability, row)
  const read: RecordRead = {
    file: {
      row,
      entries,
      rows: await datedRowsOf(db, id),
      directory: await unitDirectory(db),
      studying: await readStudyingOfficials(db, moment?.asOf ?? today),
      maskedId: can(ability, 'read', 'Official', row, 'nationalId') ? maskedIdOf(deps, row) : null,
    },
    moment,
    today,
    orders: numbersByRow(orders),
    keeper: keeperOf(entries, moment ?? {asOf: today, knownOn: null}) ?? (await keeperOfPost(db, row.positionId)),
  }
  const move = isForNewOffice ? await moveSection(deps, row.id, orders) : null
  await showDocument(ctx, deps, 'personnel/official/record', {...recordDocument(read), move})
}

/**
 * Finds who keeps the official's legal register (ก.พ.7) according to the personnel file. The caller falls back to the
 * position's value.
 */
function keeperOf(entries: RecordRead['file']['entries'], at: Parameters<typeof entriesOn>[2]): string | null {
  const kind = entryKinds.find(({name}) => name === 'belonging')
  if (!kind) return null
  const own = entries.filter((entry) => entry.kind === 'belonging')
  const holds = entriesOn(own, kind, at).find(({state}) => state === 'holds')
  return (holds?.entry.details.registerKeeper as string | null | undefined) ?? null
}
