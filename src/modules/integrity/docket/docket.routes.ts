import {type Deps, recordReadAccess} from '#core'
import {orNotFound} from '#lib'
import {listFileViews, listFileViewsByRecord} from '#services/files'
import {loadTimeline} from '#services/history'
import {loadSignerNotes} from '#services/signatures'
import {type Ctx, loadRecordPanels, type Routes, show, translatorFor} from '#web'
import {accusedChangesSection} from '../branch/accused.page.ts'
import {docketDeadlineSection} from '../clock/clock.page.ts'
import {complainantSection} from '../complainant/complainant.page.ts'
import {showDestroyedDocket} from '../disposal/destroyed.routes.ts'
import {inquiryCommitteeSection} from '../inquiry/committee.page.ts'
import {personnelFileNoticesSection} from '../penalty/penalty.page.ts'
import {disciplinaryAuthoritySection, governorInvolvedSection} from '../power/power.page.ts'
import {docketCoverSection} from '../resolution/cover.ts'
import {subcommitteeStatusSection} from '../resolution/resolution.panel.ts'
import {findDocketOfAccused} from '../rule-subject/rule-subject.store.ts'
import {accusedPath} from '../rule-subject/rule-subject.ts'
import {mergedDocketsSection, similarDocketsSection} from '../screening/joined.page.ts'
import {addResubmissionLinks, buildStepViews, listAvailableStepLinks} from '../step/step.page.ts'
import {type DocketPanels, docketPage} from './docket.page.ts'
import {dockets, listDocketStepRows} from './docket.store.ts'
import {docketPath, docketStepSubject, docketSubject} from './docket.ts'
import {requireDocket} from './lock.ts'
import {buildAccusedActionLinks, docketPeopleSection} from './people/people.page.ts'
import type {DocketPageContext, DocketSection} from './section.ts'

/** Wraps a section of the docket page, so that its panel appears in the named tab. */
const inTab =
  (tab: string, section: DocketSection): DocketSection =>
  async (reading) => {
    const panel = await section(reading)
    return panel && {...panel, tab}
  }

/** The sections shown above the tabs. */
const top: DocketSection[] = [governorInvolvedSection, accusedChangesSection, personnelFileNoticesSection]

/** The sections of the main column. A section without a tab appears in the first tab, below the complaint. */
const main: DocketSection[] = [
  inTab('deadlines', docketDeadlineSection),
  inTab('inquiry', inquiryCommitteeSection),
  similarDocketsSection,
  mergedDocketsSection,
  subcommitteeStatusSection,
]

const aside: DocketSection[] = [
  inTab('people', disciplinaryAuthoritySection),
  inTab('complainant', complainantSection),
  inTab('people', docketPeopleSection),
  docketCoverSection,
]

async function renderSections(reading: DocketPageContext): Promise<DocketPanels> {
  const shown = async (sections: DocketSection[]) =>
    (await Promise.all(sections.map((section) => section(reading)))).filter((panel) => panel !== null)
  const found = await Promise.all([shown(top), shown(main), shown(aside)])
  return {top: found[0], main: found[1], aside: found[2]}
}

export function docketRoutes(router: Routes, deps: Deps): void {
  router.get(docketPath(':id'), (ctx) => showDocket(ctx, deps))
  router.get(accusedPath(':accused'), async (ctx) => {
    const docket = orNotFound(await findDocketOfAccused(deps.db, ctx.state.caller.ability, String(ctx.params.accused)))
    ctx.redirect(docketPath(docket.id))
  })
}

async function showDocket(ctx: Ctx, deps: Deps): Promise<void> {
  if (await showDestroyedDocket(ctx, deps)) return
  const opened = await requireDocket(ctx, deps)
  const {docket} = opened
  const {caller, lang} = ctx.state
  const t = translatorFor(ctx)
  await recordReadAccess(deps, caller, async (tx) => dockets.tell(tx, docket, 'viewed'))
  const rows = await listDocketStepRows(deps.db, docket.id)
  const ids = rows.map(({id}) => id)
  const [files, stepFiles, sections, panels, history, people] = await Promise.all([
    listFileViews(deps, docketSubject, docket.id, t),
    listFileViewsByRecord(deps, docketStepSubject, ids, t),
    renderSections({deps, caller, opened, lang, t}),
    loadRecordPanels(deps, caller, {subject: docketSubject, id: docket.id}, lang),
    loadTimeline(deps, caller, docketSubject, docket.id, lang, 5),
    buildAccusedActionLinks({deps, caller, opened, lang, t}),
  ])
  const steps = await buildStepViews(
    {db: deps.db, actor: caller.actor},
    opened,
    rows,
    stepFiles,
    await loadSignerNotes(deps.db, ids, t),
    t,
  )
  const beside = {
    ...addResubmissionLinks(listAvailableStepLinks(opened, deps.clock.today(), t), steps.steps),
    ...steps,
    files,
    sections,
    panels,
    history,
    people,
  }
  show(ctx, deps, 'integrity/docket/show', docketPage(opened, beside, lang, t))
}
