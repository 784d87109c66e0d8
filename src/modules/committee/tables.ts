// The tables of committees: who sits on them, their meetings, what was decided and its minutes.
import type {Json} from '#lib'

declare module '#core' {
  interface Database {
    committee: CommitteeTable
    committeeMember: CommitteeMemberTable
    meeting: MeetingTable
    agendaItem: AgendaItemTable
    itemParty: ItemPartyTable
    recusal: RecusalTable
    attendance: AttendanceTable
    meetingReply: MeetingReplyTable
    resolution: ResolutionTable
    resolutionTask: ResolutionTaskTable
    minutes: MinutesTable
  }
}

export type Recorded = {recordedAt: string; recordedByName: string}

/** `unitId`: the office whose secretary keeps it. `kind`: an entry of `rules/parameters/committee-kinds.json`. */
export type CommitteeTable = Recorded & {
  id: string
  unitId: string
  kind: string
  name: string
  establishedOn: string | null
  letter: string | null
  closedOn: string | null
  closedReason: string | null
  version: number
}

/**
 * A seat and who holds it. `positionId`: an ex officio seat, which belongs to whoever holds that post; `office` does
 * the same for the governor, the Chief and the inspector. `name` is then the name of the post. `toDay`: the end of the
 * term, after which the member stays until somebody succeeds him. `endedOn`: the first day on which he was no longer a
 * member. `fields`: a list as JSON. `otherCommittees`: for an expert, how many committees elsewhere he sits on.
 * `replacesId`: the seat of his predecessor.
 */
export type CommitteeMemberTable = Recorded & {
  id: string
  committeeId: string
  capacity: string
  positionId: string | null
  office: 'governor' | 'head-of-office' | 'inspector' | null
  officialId: string | null
  name: string
  post: string | null
  ministry: string | null
  fields: Json<string[]> | null
  localExecutive: number | null
  otherCommittees: number | null
  replacesId: string | null
  accountId: string | null
  grantId: string | null
  letter: string | null
  fromDay: string
  toDay: string | null
  endedOn: string | null
  endedReason: string | null
  version: number
}

export type MeetingState = 'draft' | 'called' | 'open' | 'ended' | 'failed' | 'cancelled'

/**
 * `number` counts within the Buddhist calendar `year`. `startsAt`: `09:30`, or empty if a meeting from paper has no
 * hour. `electronicControls`: a list as JSON.
 */
export type MeetingTable = Recorded & {
  id: string
  committeeId: string
  unitId: string
  number: number
  year: number
  heldOn: string
  startsAt: string
  place: string | null
  electronic: number
  electronicControls: Json<string[]> | null
  /** The address at which members join an electronic meeting. It may hold a passcode, so no document prints it. */
  link?: string | null
  state: MeetingState
  noticeSentOn: string | null
  noticeLetter: string | null
  urgentReason: string | null
  /** The day to which the members had been called before, and why it was given up; null unless postponed. */
  postponedFrom: string | null
  postponeReason: string | null
  announcedBefore: number
  recallOf: string | null
  recallStated: number
  /** The member chosen to preside when neither the chair nor the vice-chair is there. */
  presiderId: string | null
  openedAt: string | null
  /** Null if the room was recorded as it happened. `moved`: only the beginning and the end are the real hours. */
  hours: 'typed-later' | 'moved' | null
  /** The number of members when the meeting began, and how many of them were present. */
  members: number | null
  present: number | null
  /** 1 if its minutes on paper hold secret matters, else null. */
  secret: 1 | null
  endedAt: string | null
  endedReason: string | null
  version: number
}

export type ItemState = 'waiting' | 'open' | 'noted' | 'decided' | 'deferred' | 'withdrawn'

/**
 * `part`: 1 to 5 of the agenda; `place`: the position within it. `toldOn`: null while members do not know of the item.
 */
export type AgendaItemTable = Recorded & {
  id: string
  meetingId: string
  committeeId: string
  unitId: string
  part: number
  place: number
  kind: string | null
  title: string
  background: string | null
  proposal: string | null
  secrecy: string
  toldOn: string | null
  state: ItemState
  openedAt: string | null
  closedAt: string | null
  /**
   * The item's place in the order in which the meeting took the items, as the secretary stated it. `openedAt` and
   * `closedAt` then say only that the item was taken up. Null if the order follows from `openedAt`.
   */
  orderTaken?: number | null
  /**
   * JSON: the members who attended the meeting but were out of the room for this item, as the secretary stated them.
   * Null if they follow from the times of arrival and departure.
   */
  absentees?: Json<string[]> | null
  /** The member who was chosen to preside over this item if neither chair nor vice-chair took part. */
  presiderId: string | null
  discussion: string | null
  resolution: string | null
  sourceSubject: string | null
  sourceId: string | null
  carriedFrom: string | null
  /** JSON: the numbers of the enclosures that were withdrawn after the invitation, ascending. */
  enclosureGaps?: Json<number[]> | null
  version: number
}

/** A person whom an item concerns. A member who is that person or a relative must leave the room. */
export type ItemPartyTable = {id: string; itemId: string; officialId: string | null; name: string}

/**
 * `personId`: the official who held the seat at the time, else his account, else the seat itself, so that the recusal
 * also applies to his later seats. `kept`: he was challenged, but the others let him stay by secret ballot.
 */
export type RecusalTable = Recorded & {
  id: string
  itemId: string
  memberId: string
  personId: string
  ground: string
  way: 'found' | 'declared' | 'challenged'
  note: string | null
  keepVotesFor: number | null
  keepVotesOf: number | null
  kept: number
  liftedAt: string | null
  /** The member's account, if he typed the declaration himself. */
  declaredBy: string | null
}

/** One stay in the room. Somebody who leaves and comes back has two. */
export type AttendanceTable = {
  id: string
  meetingId: string
  memberId: string
  arrivedAt: string
  leftAt: string | null
  substitute: string | null
  /** 1 if the member took part through electronic media, else null. */
  online?: 1 | null
  version: number
}

export type MeetingReplyTable = Recorded & {
  id: string
  meetingId: string
  memberId: string
  answer: 'attends' | 'cannot' | 'substitute'
  reason: string | null
  substitute: string | null
}

/**
 * The counts at the time of the vote. `members`: all of them; `entitled`: without those recused; `present`: how many of
 * the entitled were there. The way `minutes`: it was copied from minutes on paper, and all its counts are 0.
 */
export type ResolutionTable = Recorded & {
  id: string
  itemId: string
  meetingId: string
  committeeId: string
  unitId: string
  way: 'assent' | 'show' | 'by-name' | 'secret' | 'minutes'
  members: number
  entitled: number
  present: number
  votesFor: number
  votesAgainst: number
  abstained: number
  casting: 'for' | 'against' | null
  carried: number
  /** Members present who had a ground to leave but were neither recused nor allowed to stay. */
  conflicted: number
  /** Members challenged but allowed to stay. The next two columns hold the closest ballot that allowed it. */
  challengedPresent: number
  keepVotesFor: number | null
  unchallenged: number | null
  /** The motion, which is the resolution if it was carried. `instead`: what was decided when it was lost. */
  text: string
  instead: string | null
  resolvedOn: string
}

/** Until `doneOn`, `outcome` is the owner's report of progress. `answeredOn` is null if the secretary recorded it. */
export type ResolutionTaskTable = Recorded & {
  id: string
  resolutionId: string
  committeeId: string
  unitId: string
  itemId: string
  what: string
  who: string
  /** Such as ทุกส่วนราชการ, while all whom that meant have this task. */
  groupName: string | null
  ownerUnitId: string | null
  ownerOfficialId: string | null
  answeredOn: string | null
  answeredByName: string | null
  dueOn: string | null
  doneOn: string | null
  outcome: string | null
  version: number
}

export type MinutesTable = Recorded & {
  id: string
  meetingId: string
  committeeId: string
  unitId: string
  state: 'draft' | 'sent' | 'confirmed'
  opening: string | null
  closing: string | null
  guests: string | null
  takenBy: string | null
  checkedBy: string | null
  /** When the minutes got their last missing part. Null in minutes of earlier releases. */
  completedOn: string | null
  sentOn: string | null
  corrections: string | null
  confirmedOn: string | null
  confirmedItemId: string | null
  document: string | null
  documentHash: string | null
  version: number
}
