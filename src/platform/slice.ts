// What a slice contributes, and what it is given: the only shape that `app.ts`, the command line and the demo know.

import type {Middleware} from 'koa'
import type {Expression} from 'kysely'
import type {Logger} from 'pino'
import type {Ability, DefineAbilities, Ties} from './access/ability.ts'
import type {Actor, Grant} from './access/actor.ts'
import type {Programs} from './api/programs.ts'
import type {CalendarSource} from './calendar/entry.ts'
import type {Config} from './config.ts'
import type {Reader} from './db/database.ts'
import type {PaperKind} from './decision/paper.ts'
import type {Dispatching} from './dispatch/dispatch.ts'
import type {Disposable} from './disposal/disposable.ts'
import type {PaperForm} from './documents/index.ts'
import type {FileRules} from './files/file-rules.ts'
import type {State} from './http/context.ts'
import type {Door} from './http/doors.ts'
import type {Render} from './http/render.ts'
import type {Router} from './http/router.ts'
import type {JobRunner} from './jobs/job.ts'
import type {LivePage} from './live-page.ts'
import type {Lang} from './messages/index.ts'
import type {MondayNews, Week} from './monday/monday.ts'
import type {JudgedRecord, JudgedSubject} from './rules/judged.ts'
import type {Certainty, Parameters} from './rules/rule.ts'
import type {Source} from './search/source.ts'
import type {Keys} from './secrets.ts'
import type {Intake} from './table/sent/sent.intake.ts'
import type {About} from './table/sent/sent.ts'
import type {Day} from './thai/day.ts'
import type {Task, Tile} from './tiles.ts'
import type {Caller, Listener, WorkParts} from './work.ts'

export type Parts = WorkParts & {
  config: Config
  log: Logger
  keys: Keys
  render: Render
  slices: Slice[]
  /** The ability of an actor today; within a transaction pass its `db`. */
  abilityOf(actor: Actor, db?: Reader): Promise<Ability>
}

export type Routes = Router

/** The units (or other things) that each grant reaches on a day, by grant id. */
export type ResolveScope = (
  db: Reader,
  grants: Pick<Grant, 'id' | 'scopeKind' | 'scopeId'>[],
  day: string,
) => Promise<Map<string, string[]>>

/**
 * Single records that limit or extend what an actor may do beside his grants, such as items for which he has to leave
 * the room: ids, by the name under which `abilities.ts` asks for them.
 */
export type TiesOf = (db: Reader, actor: Actor, day: Day) => Promise<Ties>

/**
 * `place: 'end'` puts an entry after those of the departments. An entry that its reader needs only `seldom` makes room
 * when the rail is full, and stands on the first page instead.
 */
export type NavEntry = {
  label: string
  href: string
  icon: string
  /** Further addresses that belong to this entry, where they do not begin with its own. */
  under?: string[]
  place?: 'end'
  seldom?: (ability: Ability) => boolean
  shows(ability: Ability, actor: Actor, slices: readonly Slice[]): boolean
}

export type {Task, Tile}

/**
 * A kind of record, by its subject's name in abilities. Whoever may read a record may read its events and files.
 * `readable` gives the readable ids as a subquery, or null when the ability reaches none; with `field`, only the
 * records on which that field may be read.
 */
export type RecordKind = FileRules & {
  label: string
  /** Its file of messages, where `field.<column>` and `<column>.<value>` name what pages and the history show. */
  words?: string
  /** The beginning of its event types, `audit.finding`, where all are everyday ones and need no words of their own. */
  event?: string
  /** Who may do what with it, where the abilities of the slice do not say so. */
  abilities?: DefineAbilities
  /** Its pages, where they do not stand among those of the slice. */
  pages?(): Promise<DefinePages>
  /** The table of these records, as in the database, where each has an event of its own: one without was never told. */
  table?: string
  readable(db: Reader, ability: Ability, field?: string): Expression<unknown> | null
  /** The address of the record's page, where it has one. */
  href?(subjectId: string): string
  /** Which fields of an event's before and after this reader may see; all, where this is left out. */
  fields?(ability: Ability, row: {subjectId: string; unitId: string | null}): (field: string) => boolean
  /** The names of records by id, in one query. Ask only for records this reader may read. */
  names?(db: Reader, ids: string[], lang: Lang): Promise<Map<string, string>>
  /** For units: their names on a letterhead, where a group stands under the name of its office. */
  letterheads?(db: Reader, ids: string[], on?: Day): Promise<Map<string, string>>
  /** For a unit of this name: the title of its head, where it is known. */
  headTitle?(db: Reader, id: string, name: string): Promise<string | null>
  /** Since when records have had their present names, for those that had another. */
  namedSince?(db: Reader, ids: string[], today: Day): Promise<Map<string, Day>>
  /**
   * Event types that occur daily and have a page of their own: they appear in the trail, but not in the record's
   * history.
   */
  routine?: string[]
  /** For records whose events nobody may read: their noun in event types, which no filter then offers. */
  personal?: string
}

export type {JudgedRecord, JudgedSubject}

/** What a higher slice adds to the page of a lower one's record: `view` is the partial that shows `model`. */
export type Panel = {view: string; model: object}

/**
 * Panels for one record (`subject` is its name in abilities), for this caller; none where he may see nothing of them.
 */
export type PanelsFor = (
  parts: Parts,
  caller: Caller,
  of: {subject: string; id: string},
  lang: Lang,
) => Promise<Panel[]>

/** All that a committee is told of a record put before it. */
export type Offer = {
  /** The record's id, and the unit whose people may deal with it. */
  id: string
  unitId: string
  title: string
  background: string | null
  proposal: string | null
  secret: boolean
}

/** Somebody concerned by a record. A member who is that person, or a relative, leaves the room. */
export type Concerned = {officialId: string | null; name: string}

/** Records that can be put before committees, by their subject's name in abilities. */
export type OfferKind = {
  /** Their name in the plural, as a heading. */
  label: string
  /** Whether the ability may put any of them before a committee. */
  may(ability: Ability): boolean
  /**
   * Those of the given records, or at most `most` of those that need a decision now, that this ability may put before a
   * committee. Read for many records at once.
   */
  offers(
    parts: Pick<Parts, 'clock'> & {db: Reader},
    ability: Ability,
    which: {ids: string[]} | {most: number},
  ): Promise<Offer[]>
  concerned(db: Reader, id: string): Promise<Concerned[]>
  /** Message keys: what to write to the committee, and why it must not be told these words. */
  note?: {
    help: string
    problem(parts: Pick<Parts, 'keys'> & {db: Reader}, id: string, note: string): Promise<string | null>
  }
  /** Whoever reads the record reads what the minutes say of it, once they are sent out. */
  hearsMinutes?: true
  /** Whoever offers a record may send its attachments with it. */
  sharesFiles?: true
}

/** The numbers of a rule of law; `periods` are in order of time, and `href` is the page that explains them. */
export type LawNumbers = {
  periods: readonly {from: Day; parameters: Parameters}[]
  instrument: string
  certainty: Certainty
  href: string
}

export type DefinePages = (router: Routes, parts: Parts) => void

export type Slice = {
  name: string
  /** Middleware for every request, before any route is looked up. */
  passes?(parts: Parts): Middleware<State>
  /** The same before anybody is looked up, so that it also sees who is refused at once. */
  watches?(parts: Parts): Middleware<State>
  /** Routes that can be used without signing in. */
  publicRoutes?: DefinePages
  door?: Door
  programs?: Programs
  /**
   * Pages for people who are signed in, by the first words of their addresses. Their code is loaded when one of them is
   * first opened, so that it delays no start and takes no memory until then.
   */
  pages?: {under: readonly string[]; read(): Promise<DefinePages>}
  abilities?: DefineAbilities
  /** The kinds of scope this slice owns: `{unit: resolver}`. */
  scopes?: Record<string, ResolveScope>
  ties?: TiesOf
  nav?: NavEntry[]
  tiles?(parts: Parts, caller: Caller): Promise<Tile[]>
  tasks?(parts: Parts, caller: Caller): Promise<Task[]>
  calendar?: CalendarSource
  /** Notices say of all its tiles and tasks only that something waits. */
  discreet?: true
  /** What it has for the governor's Monday page. */
  monday?(parts: Parts, caller: Caller, week: Week): Promise<MondayNews[]>
  /** The name of the agency where the caller works; null for the people of the provincial office. */
  agencyOf?(parts: Parts, caller: Caller): Promise<string | null>
  jobs?: Record<string, JobRunner>
  /** A function, where the listeners need more than the work they hear of. */
  listeners?: Listener[] | ((parts: Parts) => Listener[])
  records?: Record<string, RecordKind>
  judged?: JudgedSubject[]
  /** A rule's numbers, the office's own where it set some, for a lower slice's page. @throws Error: no such rule */
  lawNumbers?(parts: {db: Reader; slices: Slice[]}, rule: string): Promise<LawNumbers>
  /** Papers that are submitted for a decision, by their matter: `annual-audit-plan`. */
  papers?: Record<string, () => Promise<PaperKind>>
  /** Papers that go out and are kept as they were. */
  sends?(): Promise<PaperForm[]>
  /** By the name of their record in abilities. */
  dispatches?: Record<string, () => Promise<Dispatching>>
  /** Tables that it takes, by kind. @throws Refusal when the caller may not send such a one now */
  tables?: Record<string, (parts: Parts, caller: Caller, about: About) => Promise<Intake>>
  /** Records that it can destroy, by their kind in `rules/parameters/retention.json`. */
  disposes?: Record<string, () => Promise<Disposable>>
  /** What the search finds of it. `hears`: the subjects of the events that its indexed sources follow. */
  search?: {hears?: readonly string[]; sources(slices: readonly Slice[]): Promise<Source[]>}
  panels?: PanelsFor
  /** What stands on everybody's first page below his work. */
  firstPage?(parts: Parts, caller: Caller, lang: Lang): Promise<Panel[]>
  /** By names of the kind `hr-report`. */
  live?: Record<string, LivePage>
  offers?: Record<string, OfferKind>
  /** The ids of those people who have a private tie to somebody named, in a list or in a text, or to an agency. */
  tiedTo?(
    parts: Parts,
    people: readonly {id: string; officialId: string | null; accountId?: string | null}[],
    matter: {names?: string[]; words?: string; agencyId?: string},
  ): Promise<string[]>
  /** Called before the program begins to serve, with the database ready: plans work that a new release requires. */
  start?(parts: Parts): Promise<void>
  /** Called when the program closes, before the database does. */
  stop?(parts: Parts): Promise<void>
  /** Reads files that came with the program, soon after it began to serve. An error ends the program. */
  examine?(parts: Parts): Promise<void>
  /** Writes this slice's part of the example province through its own actions. */
  demo?(parts: Parts): Promise<void>
}
