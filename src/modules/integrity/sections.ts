// What stands on the page of a docket beside the complaint and its steps.
import {registerSection} from './branch/accused.page.ts'
import {clockSection} from './clock/clock.page.ts'
import {complainantSection} from './complainant/complainant.page.ts'
import type {Sections} from './docket/docket.page.ts'
import {peopleSection} from './docket/people/people.page.ts'
import type {Reading, Section} from './docket/section.ts'
import {committeeSection} from './inquiry/committee.page.ts'
import {fileSection} from './penalty/penalty.page.ts'
import {governorSection, powerSection} from './power/power.page.ts'
import {coverSection} from './resolution/cover.ts'
import {beforeCommittee} from './resolution/resolution.panel.ts'
import {joinedSection, similarSection} from './screening/joined.page.ts'

const inTab =
  (tab: string, section: Section): Section =>
  async (reading) => {
    const panel = await section(reading)
    return panel && {...panel, tab}
  }

/** Above the tabs. */
const top: Section[] = [governorSection, registerSection, fileSection]

/** Those without a tab stand in the first, under the complaint. */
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

export async function sectionsOf(reading: Reading): Promise<Sections> {
  const shown = async (sections: Section[]) =>
    (await Promise.all(sections.map((section) => section(reading)))).filter((panel) => panel !== null)
  const found = await Promise.all([shown(top), shown(main), shown(aside)])
  return {top: found[0], main: found[1], aside: found[2]}
}
