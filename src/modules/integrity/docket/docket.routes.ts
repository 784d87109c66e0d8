import {type Deps, recordSeen} from '#core'
import {orNotFound} from '#lib'
import {filesFor, filesForMany} from '#services/files'
import {signerNotes} from '#services/from-paper'
import {timelineFor} from '#services/history'
import {type Ctx, panelsOf, type Routes, show, translatorFor} from '#web'
import {registerSection} from '../branch/accused.page.ts'
import {clockSection} from '../clock/clock.page.ts'
import {complainantSection} from '../complainant/complainant.page.ts'
import {showDestroyedDocket} from '../disposal/destroyed.routes.ts'
import {committeeSection} from '../inquiry/committee.page.ts'
import {fileSection} from '../penalty/penalty.page.ts'
import {governorSection, powerSection} from '../power/power.page.ts'
import {coverSection} from '../resolution/cover.ts'
import {beforeCommittee} from '../resolution/resolution.panel.ts'
import {docketOfAccused} from '../rule-subject/rule-subject.store.ts'
import {accusedPath} from '../rule-subject/rule-subject.ts'
import {joinedSection, similarSection} from '../screening/joined.page.ts'
import {shownSteps, stepLinksIn, withReturned} from '../step/step.page.ts'
import {docketPage, type Sections} from './docket.page.ts'
import {dockets, stepRowsOf} from './docket.store.ts'
import {docketPath, docketSubject, stepSubject} from './docket.ts'
import {openDocket} from './lock.ts'
import {accusedActions, peopleSection} from './people/people.page.ts'
import type {Reading, Section} from './section.ts'

/** Wraps a section of the docket page, so that its panel appears in the named tab. */
const inTab =
  (tab: string, section: Section): Section =>
  async (reading) => {
    const panel = await section(reading)
    return panel && {...panel, tab}
  }

/** The sections shown above the tabs. */
const top: Section[] = [governorSection, registerSection, fileSection]

/** The sections of the main column. A section without a tab appears in the first tab, below the complaint. */
const main: Section[] = [
  inTab('deadlines', clockSection),
  inTab('inquiry', committeeSection),
  similarSection,
  joinedSection,
  beforeCommittee,
]

const aside: Section[] = [
  inTab('people', powerSection),
  inTab('complainant', complainantSection),
  inTab('people', peopleSection),
  coverSection,
]

async function sectionsOf(reading: Reading): Promise<Sections> {
  const shown = async (sections: Section[]) =>
    (await Promise.all(sections.map((section) => section(reading)))).filter((panel) => panel !== null)
  const found = await Promise.all([shown(top), shown(main), shown(aside)])
  return {top: found[0], main: found[1], aside: found[2]}
}

export function docketRoutes(router: Routes, deps: Deps): void {
  router.get(docketPath(':id'), (ctx) => showDocket(ctx, deps))
  router.get(accusedPath(':accused'), async (ctx) => {
    const docket = orNotFound(await docketOfAccused(deps.db, ctx.state.caller.ability, String(ctx.params.accused)))
    ctx.redirect(docketPath(docket.id))
  })
}

async function showDocket(ctx: Ctx, deps: Deps): Promise<void> {
  if (await showDestroyedDocket(ctx, deps)) return
  const opened = await openDocket(ctx, deps)
  const {docket} = opened
  const {caller, lang} = ctx.state
  const t = translatorFor(ctx)
  await recordSeen(deps, caller, async (tx) => dockets.tell(tx, docket, 'viewed'))
  const rows = await stepRowsOf(deps.db, docket.id)
  const ids = rows.map(({id}) => id)
  const [files, stepFiles, sections, panels, history, people] = await Promise.all([
    filesFor(deps, docketSubject, docket.id, t),
    filesForMany(deps, stepSubject, ids, t),
    sectionsOf({deps, caller, opened, lang, t}),
    panelsOf(deps, caller, {subject: docketSubject, id: docket.id}, lang),
    timelineFor(deps, caller, docketSubject, docket.id, lang, 5),
    accusedActions({deps, caller, opened, lang, t}),
  ])
  const steps = await shownSteps(
    {db: deps.db, actor: caller.actor},
    opened,
    rows,
    stepFiles,
    await signerNotes(deps.db, ids, t),
    t,
  )
  const beside = {
    ...withReturned(stepLinksIn(opened, deps.clock.today(), t), steps.steps),
    ...steps,
    files,
    sections,
    panels,
    history,
    people,
  }
  show(ctx, deps, 'integrity/docket/show', docketPage(opened, beside, lang, t))
}
