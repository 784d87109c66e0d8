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

export type CommitteeRecordMetadataColumns = {recordedAt: string; recordedByName: string}

/**
 * A committee. `unitId` is the office whose secretary manages it. `kind` is an entry of
 * `rules/parameters/committee-kinds.json`.
 */
export type CommitteeTable = CommitteeRecordMetadataColumns & {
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
 * A seat on a committee, and its holder.
 * `positionId` marks an ex officio seat, which belongs to the holder of that position. `office` does so for the
 * governor, the Chief of the Provincial Office and the inspector. `name` is then the position's title.
 * The office `other` states that an external chair is not an inspector.
 * `toDay` is the end of the term, after which the member stays until a successor is appointed.
 * `endedOn` is the first date on which the person was no longer a member.
 * `fields` is a JSON list. `otherCommittees` counts an expert's seats on committees elsewhere. `replacesId` is the
 * predecessor's seat.
 */
export type CommitteeMemberTable = CommitteeRecordMetadataColumns & {
  id: string
  committeeId: string
  capacity: string
  positionId: string | null
  office: 'governor' | 'head-of-office' | 'inspector' | 'other' | null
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
 * A committee's meeting. `number` counts within the Buddhist calendar `year`. `startsAt` is a time such as `09:30`, or
 * empty if a meeting recorded from paper has none. `electronicControls` is a JSON list.
 */
export type MeetingTable = CommitteeRecordMetadataColumns & {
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
  /** The controls of an electronic meeting that somebody stated to be missing. */
  missingControls: Json<string[]> | null
  /** The address at which members join an electronic meeting. It may hold a passcode, so no document prints it. */
  link?: string | null
  state: MeetingState
  noticeSentOn: string | null
  noticeLetter: string | null
  urgentReason: string | null
  /** The meeting's date before it was postponed. This column and `postponeReason` are null unless it was postponed. */
  postponedFrom: string | null
  postponeReason: string | null
  announcedBefore: number
  recallOf: string | null
  recallStated: number
  /** The member chosen to preside when neither the chair nor the vice-chair is there. */
  presiderId: string | null
  openedAt: string | null
  /**
   * How reliable the meeting's recorded times are. Null means that they were recorded live. `typed-later` means that
   * they were entered on a later day. `moved` means that only the meeting's start and end are actual times.
   */
  hours: 'typed-later' | 'moved' | null
  /** The number of members when the meeting began, and how many of them were present. */
  members: number | null
  present: number | null
  /** 1 if the meeting was recorded from paper minutes that include secret matters, otherwise null. */
  secret: 1 | null
  endedAt: string | null
  endedReason: string | null
  version: number
}

export type AgendaItemState = 'waiting' | 'open' | 'noted' | 'decided' | 'deferred' | 'withdrawn'

/**
 * An item on a meeting's agenda. `part` is the agenda's part (1 to 5), and `place` the position within it. `toldOn` is
 * the date on which the members were notified of the item, or null until then.
 */
export type AgendaItemTable = CommitteeRecordMetadataColumns & {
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
  /** The offered record's table as the committee saw it. See `serializeAnnex`. */
  annex?: string | null
  secrecy: string
  toldOn: string | null
  state: AgendaItemState
  openedAt: string | null
  closedAt: string | null
  /**
   * The item's position in the order of discussion, if the secretary entered that order by hand. In that case
   * `openedAt` and `closedAt` are not real times, and show only that the item was discussed. Null if the order is given
   * by `openedAt`.
   */
  orderTaken?: number | null
  /**
   * A JSON list of the attending members who were out of the room during this item, as entered by the secretary. If
   * null, they are worked out from the members' arrival and departure times.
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
  /** JSON: the hashes of the lines that Mukda last wrote into a follow-up item's background. */
  generatedLines?: Json<string[]> | null
  version: number
}

/** A person whom an item concerns. A member who is that person or a relative must leave the room. */
export type ItemPartyTable = {id: string; itemId: string; officialId: string | null; name: string}

/**
 * A member's recusal from an agenda item. `personId` identifies the person, so that the recusal still applies if they
 * later take another seat. It is their official ID, falling back to their account ID and then the seat ID. `kept` is 1
 * if someone objected to the member but a secret ballot let them stay.
 */
export type RecusalTable = CommitteeRecordMetadataColumns & {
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
  /** 1 if Mukda lifted the recusal because the records no longer showed the conflict of interest. */
  lapsed?: 1 | null
  /** The member's account, if the member entered the declaration personally. */
  declaredBy: string | null
}

/** One continuous period of a member's presence at a meeting. A member who leaves and returns has two rows. */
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

export type MeetingReplyTable = CommitteeRecordMetadataColumns & {
  id: string
  meetingId: string
  memberId: string
  answer: 'attends' | 'cannot' | 'substitute'
  reason: string | null
  substitute: string | null
}

/**
 * A resolution, with the counts at the time of the vote. `members` counts all members, `entitled` those not recused,
 * and `present` the entitled members who were present. If `way` is `minutes`, the resolution was copied from paper
 * minutes and all counts are 0.
 */
export type ResolutionTable = CommitteeRecordMetadataColumns & {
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
  /** The number of members present who had a ground for recusal, but were neither recused nor allowed to stay. */
  conflicted: number
  /**
   * A member whose impartiality is challenged may stay if the others agree in a secret ballot. `challengedPresent`
   * counts the members who stayed this way. For the ballot with the narrowest result, `keepVotesFor` counts the votes
   * in favour and `unchallenged` the eligible voters.
   */
  challengedPresent: number
  keepVotesFor: number | null
  unchallenged: number | null
  /**
   * The text of the motion, which is the resolution if it was carried. If it was defeated, `instead` holds what was
   * decided in its place.
   */
  text: string
  instead: string | null
  resolvedOn: string
  /** The type of personnel order that the secretary asked HR to draft. Asking lets HR read and cite the resolution. */
  orderKind?: string | null
}

/**
 * One owner's task under a resolution. Until `doneOn` is set, `outcome` is the owner's progress report. `answeredOn` is
 * null if the secretary recorded the outcome.
 */
export type ResolutionTaskTable = CommitteeRecordMetadataColumns & {
  id: string
  resolutionId: string
  committeeId: string
  unitId: string
  itemId: string
  what: string
  who: string
  /**
   * The group's name, if the same task was assigned to a whole group, such as ทุกส่วนราชการ (all agencies). It is
   * cleared as soon as one member of the group no longer has the task.
   */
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

export type MinutesTable = CommitteeRecordMetadataColumns & {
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
  /**
   * The date on which the minutes were completed, with all required sections. Null for minutes written in earlier
   * releases of Mukda.
   */
  completedOn: string | null
  sentOn: string | null
  corrections: string | null
  confirmedOn: string | null
  confirmedItemId: string | null
  document: string | null
  documentHash: string | null
  version: number
}
