import {buildFieldPermissionCheck, can, type Deps, translator} from '#core'
import {notFound} from '#lib'
import {showDocument} from '#services/documents'
import {addDays, type Day, formatBaht, formatDay, fullName} from '#thai'
import {type Ctx, idParam, parseQueryParams, type Routes, withQuery} from '#web'
import {canReadEntryKind} from '../entry/entry.actions.ts'
import {listOfficialEntries} from '../entry/entry.store.ts'
import {type AsOfAndKnownDates, listEntriesAsOf} from '../entry/entry.ts'
import {entryKinds} from '../entry/entry-kind.ts'
import {formatEntryDates, formatEntryDetails, formatEntryTitle} from '../entry/entry-summary.ts'
import {type OfficialFile, readMaskedNationalId, recordPersonnelFileView} from '../official/file/index.ts'
import {buildOfficialRecordAsOf, filterOfficialHistoryAsOf} from '../official/moment/moment.file.ts'
import {requireAsOfDates} from '../official/moment/moment.page.ts'
import {formatPositionName, officialPath} from '../official/official.ts'
import {findVisibleOfficial, loadOfficialDatedRows} from '../official/official-file.store.ts'
import {isNotAppointed, resolveOfficialStatus} from '../official/official-status.ts'
import {loadOfficialsOnStudyLeave, withStudyLeaveStatus} from '../official/study-leave.store.ts'
import {findOngoingServiceBreak, listServiceBreaksFromFile} from '../official/tenure/index.ts'
import {listPersonnelFileOrders, orderNumbersByHistoryRow} from '../order/list/list.official.ts'
import {unitDirectory, unitLabelOnDate} from '../unit/unit-directory.ts'
import {buildTransferOutSection} from './move.paper.ts'
import {findOfficeKeepingServiceRecord} from './official-record.store.ts'
import {canPrintPersonnelRecord, canPrintTransferOutRecord} from './official-record.ts'

/** Official papers are in Thai for every reader. */
const locale = {t: translator('th'), lang: 'th' as const}
const {t} = locale

type PrintoutData = {
  file: Pick<OfficialFile, 'row' | 'rows' | 'entries' | 'directory' | 'maskedId' | 'studying'>
  moment: AsOfAndKnownDates | null
  today: Day
  /**
   * The personnel order that caused each posting, salary or status row, keyed by row ID. It includes only orders that
   * the user may see.
   */
  orders: ReadonlyMap<string, string>
  /** The office that maintains the official's legal service record (ก.พ.7), or null if unknown. */
  keeper: string | null
}

const day = (of: Day | null): string => (of === null ? t('official.paper.notKnown') : formatDay(of, 'th', 'long'))

function recordDocument({file, moment, today, orders, keeper}: PrintoutData) {
  const at = moment ?? {asOf: today, knownOn: null}
  const row = buildOfficialRecordAsOf(file, at, today)
  const name = fullName(row)
  const path = officialPath(row.id)
  const listed = (kind: string) => rowsOf(file.entries, kind, at)
  const degrees = listed('education')
  const gone = findOngoingServiceBreak(
    listServiceBreaksFromFile(file.row.enteredOn, filterOfficialHistoryAsOf(file.rows, at).status),
  )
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
      ...(isNotAppointed(file.row) ? [] : [{label: t('official.field.enteredOn'), value: day(file.row.enteredOn)}]),
      {label: t('official.field.personnelType'), value: row.personnelType},
      {label: t('official.field.unitId'), value: unitLabelOnDate(file.directory, row.unitId, lastDayHere) ?? ''},
      {label: t('official.field.status'), value: resolveOfficialStatus(withStudyLeaveStatus(row, file.studying))},
      gone
        ? {label: t('official.field.leftOn'), value: day(gone.from)}
        : {label: t('official.field.retiresOn'), value: day(file.row.retiresOn)},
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

/**
 * Builds the printout's rows for one type of personnel file entry, as the file stood at `at`. The oldest entry comes
 * first, as is usual in paper records.
 */
function rowsOf(entries: OfficialFile['entries'], name: string, at: AsOfAndKnownDates) {
  const kind = entryKinds.find((each) => each.name === name)
  if (!kind) throw new Error(`no kind of entry ${name}`)
  const own = entries.filter((entry) => entry.kind === name)
  return listEntriesAsOf(own, kind, at)
    .reverse()
    .map(({entry}) => ({
      days: formatEntryDates(entry, locale) ?? t('official.paper.notKnown'),
      what: formatEntryTitle(kind, entry, locale),
      beside: formatEntryDetails(kind, entry, locale) ?? '',
    }))
}

type Serving = {file: PrintoutData['file']; at: AsOfAndKnownDates; orders: PrintoutData['orders']}

/**
 * Builds an official's service history table, with one row for each date on which their position, salary or status
 * changed. Each row cites the personnel order behind the change.
 */
function serviceRows({file, at, orders}: Serving) {
  const {posting, salary, status} = filterOfficialHistoryAsOf(file.rows, at)
  const of = (rows: readonly {id: string; validFrom: Day | null}[]) => rows.map(({id, validFrom}) => ({id, validFrom}))
  const all = [...of(posting), ...of(salary), ...of(status)]
  const days = [...new Set(all.map(({validFrom}) => validFrom))].sort((a, b) => ((a ?? '') < (b ?? '') ? -1 : 1))
  const rows = days.map((on) => {
    // Show no posting for dates when the official still worked elsewhere. After a transfer into the province, the
    // personnel file holds the new position even for those earlier dates.
    const wasElsewhere = status.find(({validFrom}) => (validFrom ?? '') <= (on ?? ''))?.isElsewhere
    const post = wasElsewhere ? undefined : posting.find(({validFrom}) => validFrom === on)
    const pay = salary.find(({validFrom}) => validFrom === on)
    const state = status.find(({validFrom}) => validFrom === on)
    const rests = [post, pay, state].flatMap((row) => (row && orders.get(row.id)) ?? [])
    return {
      on: on === null ? t('official.paper.before') : formatDay(on, 'th', 'short'),
      what: [
        post && formatPositionName(post),
        post?.positionNumber && t('official.dated.number', {number: post.positionNumber}),
        post && unitLabelOnDate(file.directory, post.unitId, on),
        state && resolveOfficialStatus(state),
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
export function personnelRecordRoutes(router: Routes, deps: Deps): void {
  router.get('/personnel/officials/:id/record', (ctx) => printRecord(ctx, deps))
}

async function printRecord(ctx: Ctx, deps: Deps): Promise<void> {
  const {db} = deps
  const {ability} = ctx.state.caller
  const id = idParam(ctx)
  const row = await findVisibleOfficial(db, ability, id)
  if (!row || !canPrintPersonnelRecord(buildFieldPermissionCheck(ability, 'read', 'Official', row))) throw notFound()
  const isForNewOffice = parseQueryParams(ctx).for === 'new-office'
  if (isForNewOffice && !canPrintTransferOutRecord(ctx.state.caller, row)) throw notFound()
  await recordPersonnelFileView(deps, ctx.state.caller, row)
  const today = deps.clock.today()
  const moment = requireAsOfDates(isForNewOffice ? {} : parseQueryParams(ctx), today)
  const kinds = entryKinds.filter((kind) => !kind.narrow && canReadEntryKind(ability, kind, row)).map(({name}) => name)
  const entries = await listOfficialEntries(db, id, kinds)
  const orders = await listPersonnelFileOrders(db, ability, row)
  const read: PrintoutData = {
    file: {
      row,
      entries,
      rows: await loadOfficialDatedRows(db, id),
      directory: await unitDirectory(db),
      studying: await loadOfficialsOnStudyLeave(db, moment?.asOf ?? today),
      maskedId: can(ability, 'read', 'Official', row, 'nationalId') ? readMaskedNationalId(deps, row) : null,
    },
    moment,
    today,
    orders: orderNumbersByHistoryRow(orders),
    keeper:
      findRegisterKeeper(entries, moment ?? {asOf: today, knownOn: null}) ??
      (await findOfficeKeepingServiceRecord(db, row.positionId)),
  }
  const move = isForNewOffice ? await buildTransferOutSection(deps, row.id, orders) : null
  await showDocument(ctx, deps, 'personnel/official/record', {...recordDocument(read), move})
}

/**
 * Returns who keeps the official's statutory service record (form ก.พ.7), as stated in the personnel file. If this is
 * null, the caller uses the keeper recorded for the official's position.
 */
function findRegisterKeeper(
  entries: PrintoutData['file']['entries'],
  at: Parameters<typeof listEntriesAsOf>[2],
): string | null {
  const kind = entryKinds.find(({name}) => name === 'belonging')
  if (!kind) return null
  const own = entries.filter((entry) => entry.kind === 'belonging')
  const holds = listEntriesAsOf(own, kind, at).find(({state}) => state === 'holds')
  return (holds?.entry.details.registerKeeper as string | null | undefined) ?? null
}
