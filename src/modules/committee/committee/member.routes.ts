import type {Ability, Deps, Reader, Translate} from '#core'
import {invalidField, once, readJson} from '#lib'
import {listOfficeHoldersFromRegister, loadUnitDirectoryOnDate, searchPermittedPositions} from '#modules/personnel'
import {buildImportFormOptions, sendExampleWorkbook, tableUploadField} from '#services/imports'
import {type Day, fullName, textMatchesWords} from '#thai'
import {
  type Ctx,
  createChildEntryLoader,
  formGroup,
  formModel,
  getPageViewerContext,
  type Option,
  pageHead,
  type Routes,
  translatorFor,
  withdrawalForm,
} from '#web'
import {buildMemberImportFormat, maxImportedMembers} from '../from-paper/member-import.actions.ts'
import type {CommitteeMemberTable, CommitteeTable} from '../tables.ts'
import {loadEditableCommittee, trimQueryParam} from './committee.routes.ts'
import {committeeCrumbs, committeePath, committeesPath} from './committee.ts'
import {type CommitteeRequirements, committeeRequirementsOn} from './committee-kind.ts'
import {
  appointCommitteeMember,
  changeMember,
  describePredecessorMembershipEnd,
  endCommitteeMembership,
  membershipEndWithdrawal,
  memberWithdrawal,
  renewMember,
} from './member.actions.ts'
import {
  adaptMemberDetailFields,
  memberChangeFields,
  membershipEndFields,
  newMemberFields,
  termRenewalFields,
} from './member.fields.ts'
import {listCommitteeSeats} from './member.store.ts'
import {
  deriveSeatAppointmentType,
  exOfficioOffices,
  memberSources,
  parseSeatAppointmentType,
  type SeatAppointmentType,
  validateMemberTerm,
} from './member.ts'
import {
  findMemberUsername,
  findSeatCandidate,
  searchSeatCandidates,
  searchSeatCandidatesByTitle,
} from './member-record.store.ts'

/**
 * The state of the two-step form that appoints a member. The first step asks for the capacity and how the seat is
 * filled, and the second for the person and details. `capacity`, `q` and `replacesId` come from the query string or the
 * rejected form.
 */
type AppointmentState = {
  committee: CommitteeTable
  kind: CommitteeRequirements
  capacity: unknown
  q: string
  replacesId: string
}

const newMemberPath = ({id}: CommitteeTable) => `${committeePath(id)}/members/new`

/**
 * Builds the first step, which asks for the capacity and whether the seat goes to an official, a position's holder or
 * an external person.
 */
function seatingPage({committee, kind: {seats}, capacity, replacesId}: AppointmentState, t: Translate) {
  const capacities = seats.map((seat) => ({value: seat.capacity, label: t(`committee.capacity.${seat.capacity}`)}))
  const sourceOptions = memberSources.map((source) => ({
    value: source,
    label: t(`committee.way.${source}`),
    help: t(`committee.wayHelp.${source}`),
  }))
  const fields = [
    {name: 'capacity', kind: 'radios', label: 'committee.capacityTitle', options: capacities},
    {name: 'way', kind: 'radios', label: 'committee.wayTitle', options: sourceOptions},
  ] as const
  const chosen = seats.find((seat) => seat.capacity === capacity) ?? seats[0]
  return {
    ...pageHead(t('committee.form.member.title'), ...committeeCrumbs(committee, t)),
    lead: t('committee.form.member.lead'),
    action: newMemberPath(committee),
    back: committeePath(committee.id),
    verb: t('committee.form.member.next'),
    keep: [{name: 'replacesId', value: replacesId}],
    form: formModel({fields, submission: null}, {capacity: chosen?.capacity, way: 'official'}, [], t),
  }
}

/** Builds the lead text, hidden inputs and search box of the form's second step. */
function secondStepHeader(
  {committee, q, replacesId}: AppointmentState,
  {way, capacity}: SeatAppointmentType,
  t: Translate,
) {
  const seating = [
    {name: 'way', value: way},
    {name: 'capacity', value: capacity},
  ]
  const label = t(`committee.seek.${way === 'post' ? 'post' : 'official'}`)
  const hiddenFields = [...seating, {name: 'replacesId', value: replacesId}]
  return {
    lead: t('committee.form.member.as', {capacity: t(`committee.capacity.${capacity}`)}),
    hidden: [...seating, {name: 'q', value: q}],
    search:
      way === 'person' ? null : {action: newMemberPath(committee), q, label, placeholder: label, keep: hiddenFields},
  }
}

/** The maximum number of officials or positions that a search offers for a seat. */
const maxOptions = 20
const maxUnits = 5

type Candidate = Awaited<ReturnType<typeof searchSeatCandidates>>[number]

const candidateLabel = (row: Candidate) => [fullName(row), row.positionTitle, row.unitName].filter(Boolean).join(' · ')

async function searchOfficialOptions(db: Reader, ability: Ability, q: string): Promise<Option[]> {
  const rows = q === '' ? [] : await searchSeatCandidates(db, ability, q, maxOptions)
  return rows.map((row) => ({value: row.id, label: candidateLabel(row)}))
}

type SearchContext = {ability: Ability; today: Day; t: Translate}

/**
 * Searches the positions for an ex officio seat by title or number, and unit heads by their unit's name. An empty
 * search offers the governor, the Chief of the Provincial Office and the deputy governors. If a position is not in the
 * position register, its holder is offered by name instead.
 */
async function searchPositionOptions(db: Reader, {ability, today, t}: SearchContext, unitId: string, q: string) {
  const holders = async (office: Parameters<typeof listOfficeHoldersFromRegister>[1]['office'], id = unitId) =>
    (await listOfficeHoldersFromRegister(db, {office, unitId: id, from: today, to: today})).filter(
      ({mandate}) => mandate === null,
    )
  const options: Option[] = []
  const inOffice = new Set<string>()
  for (const {office, name} of exOfficioOffices) {
    const label = t(office === 'governor' ? 'committee.governor' : 'committee.chief')
    if (!textMatchesWords(`${name} ${label}`, q)) continue
    const [holder] = await holders(office)
    if (holder) inOffice.add(holder.officialId)
    options.push({value: office, label: holder ? `${label} · ${holder.name}` : label})
  }
  const posts = q === '' ? [] : await searchPermittedPositions(db, ability, 'seat', q, maxOptions)
  for (const {id, number, title, unitName} of posts)
    options.push({value: id, label: `${title} (${number}) · ${unitName}`})
  const leaders = q === '' ? await holders('deputy-governor') : []
  const units =
    q === '' ? [] : [...(await loadUnitDirectoryOnDate(db)).values()].filter(({name}) => textMatchesWords(name, q))
  for (const {id} of units.slice(0, maxUnits))
    leaders.push(...(await holders('unit-head', id)).filter((head) => head.unitId === id))
  const people = q === '' ? [] : await searchSeatCandidatesByTitle(db, ability, q, maxOptions)
  for (const {officialId} of leaders) people.push(...[(await findSeatCandidate(db, ability, officialId)) ?? []].flat())
  for (const row of people) {
    const value = row.positionId ?? row.id
    if (inOffice.has(row.id) || options.some((option) => option.value === value)) continue
    options.push({
      value,
      label: row.positionId ? candidateLabel(row) : t('committee.byName', {who: candidateLabel(row)}),
    })
  }
  return options
}

const members = `${committeesPath}/:id/members`

export function memberRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<{committee: CommitteeTable}>(router, deps, {
    messages: 'committee',
    above: ({committee}, t) => committeeCrumbs(committee, t),
  })
  form('member', {
    path: `${members}/new`,
    postTo: members,
    load: (ctx) => loadAppointmentContext(ctx, deps),
    fields: newMemberFields,
    adapt: ({seating, kind}) => ({
      ...(seating?.way !== 'official' && {officialId: null}),
      ...(seating?.way !== 'post' && {positionId: null}),
      ...(seating && adaptMemberDetailFields(seating, kind)),
    }),
    async widgets({committee, seating, search}) {
      const options = await search()
      const former = await listPossiblePredecessors(deps, committee, seating)
      return {officialId: {options}, positionId: {options}, replacesId: former.length > 0 ? {options: former} : null}
    },
    async values({search, q, replacesId}) {
      const found = await search()
      const only = q !== '' && found.length === 1 ? found[0]?.value : null
      return {officialId: only, positionId: only, replacesId}
    },
    view: 'committee/member/form',
    async model(record, {page}, ctx) {
      const t = translatorFor(ctx)
      return record.seating
        ? {...(await page()), ...secondStepHeader(record, record.seating, t)}
        : seatingPage(record, t)
    },
    check(input, {seating}) {
      // This is the second page of a two-step form. Its fields can be validated only if the seat choices from the first
      // page (`seating`) are present.
      requireSeating(seating)
      return validateMemberTerm(input)
    },
    run: (tx, {committee, seating}, input) => appointCommitteeMember(tx, committee.id, requireSeating(seating), input),
    flash: 'committee.said.named',
  })
  form('import', {
    path: `${members}/import`,
    load: async (ctx: Ctx) => ({committee: await loadEditableCommittee(ctx, deps)}),
    fields: {file: tableUploadField('committee.import.file', maxImportedMembers)},
    view: 'table-upload',
    lead({committee}) {
      const {columns} = buildMemberImportFormat(committeeRequirementsOn(committee.kind, deps.clock.today()))
      return {columns: columns.map(({heading}) => heading).join(', ')}
    },
    ...buildImportFormOptions(deps, 'committee-members', ({committee}: {committee: CommitteeTable}) => ({
      committee: committee.id,
    })),
  })
  router.get(`${members}/import/example.xlsx`, async (ctx) => {
    const {kind} = await loadEditableCommittee(ctx, deps)
    await sendExampleWorkbook(
      ctx,
      'committee.import.file',
      buildMemberImportFormat(committeeRequirementsOn(kind, deps.clock.today())).columns,
    )
  })
  seatRoutes(router, deps)
}

type WithSeat = CommitteeTable & {entry: CommitteeMemberTable}

function seatRoutes(router: Routes, deps: Deps): void {
  const editable = (ctx: Ctx) => loadEditableCommittee(ctx, deps)
  const load = createChildEntryLoader(deps, editable, (db, id) => listCommitteeSeats(db, [id]), 'member')
  const form = formGroup<WithSeat>(router, deps, {messages: 'committee', load, above: committeeCrumbs})
  const ofSeat = (name: string, path = name, grave = false) => ({
    path: `${members}/:member/${path}`,
    requireVersion: true as const,
    version: ({entry: seat}: WithSeat) => seat.version,
    page: ({entry: seat}: WithSeat, t: Translate) => ({
      lead: `${seat.name} · ${t(`committee.form.${name}.lead`)}`,
      ...(grave && {grave}),
    }),
  })
  form('memberChange', {
    ...ofSeat('memberChange', 'change'),
    fields: memberChangeFields,
    adapt: ({kind, entry: seat}) =>
      adaptMemberDetailFields(deriveSeatAppointmentType(seat), committeeRequirementsOn(kind, deps.clock.today())),
    merges: true,
    values: async ({entry: seat}) => ({
      ...seat,
      inspector: seat.office === 'inspector' ? 'yes' : seat.office === 'other' ? 'no' : null,
      accountName:
        deriveSeatAppointmentType(seat).way === 'person' ? await findMemberUsername(deps.db, seat.accountId) : null,
      fields: readJson(seat.fields ?? '[]'),
      localExecutive: seat.localExecutive === null ? null : seat.localExecutive === 1 ? 'yes' : 'no',
    }),
    check: validateMemberTerm,
    run: (tx, {id, entry: seat}, input, {version}) =>
      changeMember(tx, id, seat.id, deriveSeatAppointmentType(seat), {...input, version}),
    flash: 'committee.said.memberChanged',
  })
  form('renewal', {
    ...ofSeat('renewal'),
    fields: termRenewalFields,
    check: validateMemberTerm,
    run: (tx, {id, entry: seat}, input, {version}) => renewMember(tx, id, seat.id, {...input, version}),
    flash: 'committee.said.renewed',
  })
  form('end', {
    ...ofSeat('end', 'end', true),
    fields: membershipEndFields,
    run: (tx, {id, entry: seat}, input, {version}) => endCommitteeMembership(tx, id, seat.id, {...input, version}),
    flash: 'committee.said.ended',
  })
  form('withdrawal', {
    ...ofSeat('withdrawal', 'withdrawal', true),
    ...withdrawalForm(deps, memberWithdrawal),
    follows: (db, {entry: seat}, t) => describePredecessorMembershipEnd(db, seat, t),
  })
  form('resumption', {
    ...ofSeat('resumption'),
    ...withdrawalForm(deps, membershipEndWithdrawal),
  })
}

/**
 * Loads the data for the form that appoints a committee member. `seating` is the type of seat, or null until the user
 * has chosen it. `search` is lazy, so that candidates are looked up only when the form is displayed.
 */
async function loadAppointmentContext(ctx: Ctx, deps: Deps) {
  const committee = await loadEditableCommittee(ctx, deps)
  const kind = committeeRequirementsOn(committee.kind, deps.clock.today())
  const params = ctx.method === 'POST' ? ctx.state.body : ctx.query
  const seating = parseSeatAppointmentType(params, kind)
  const q = trimQueryParam(params.q)
  const search = once(() => candidates(ctx, deps, committee, seating, q))
  return {committee, kind, seating, capacity: params.capacity, q, replacesId: trimQueryParam(params.replacesId), search}
}

function requireSeating(seating: SeatAppointmentType | null): SeatAppointmentType {
  if (!seating) throw invalidField('capacity', 'form.required')
  return seating
}

/** Lists the members whom the new member can succeed: those in the same capacity without a successor. */
async function listPossiblePredecessors({db}: Deps, {id}: CommitteeTable, seating: SeatAppointmentType | null) {
  const seats = await listCommitteeSeats(db, [id])
  const followed = new Set(seats.flatMap(({replacesId}) => replacesId ?? []))
  return seats
    .filter(({id, capacity}) => capacity === seating?.capacity && !followed.has(id))
    .map(({id, name}) => ({value: id, label: name}))
}

async function candidates(
  ctx: Ctx,
  deps: Deps,
  {unitId}: CommitteeTable,
  seating: SeatAppointmentType | null,
  q: string,
) {
  if (!seating || seating.way === 'person') return []
  const reader = getPageViewerContext(ctx, deps)
  return seating.way === 'post'
    ? searchPositionOptions(deps.db, reader, unitId, q)
    : searchOfficialOptions(deps.db, reader.ability, q)
}
