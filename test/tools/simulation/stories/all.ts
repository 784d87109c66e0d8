// The list of all stories.
import type {Story} from '../office.ts'
import {agreementsStory} from './agreements.ts'
import {auditStory} from './audit.ts'
import {auditorDutiesStory, charterAndIndependenceStory} from './audit-unit.ts'
import {complaintCentreStory} from './centre.ts'
import {complaintStory} from './complaint.ts'
import {internalControlStory} from './control.ts'
import {decorationsStory} from './decorations.ts'
import {developmentStory} from './development.ts'
import {districtRoundStory} from './district-round.ts'
import {employeesStory} from './employees.ts'
import {ethicsStory} from './ethics.ts'
import {followUpRoundStory} from './follow-up-round.ts'
import {leaveStatementsStory, leaveStory, sickLeaveStory} from './leave.ts'
import {meetingsStory} from './meetings.ts'
import {mergerStory} from './merger.ts'
import {anonymousComplaintsStory, disclosureStory} from './openness.ts'
import {administratorStory} from './operating.ts'
import {annualReportStory, auditPlanStory} from './plan.ts'
import {pmqaStory} from './pmqa.ts'
import {postChangesStory} from './post-changes.ts'
import {privacyStory} from './privacy.ts'
import {qualityStory} from './quality.ts'
import {riskPlanStory} from './risk-plan.ts'
import {salaryRoundStory} from './salary.ts'
import {transfersStory} from './transfers.ts'

type Entry = {
  story: Story
  /** The story starts once and goes on through all years. Other stories start anew for each fiscal year. */
  spansYears?: true
  /**
   * The reason why the story's events cannot be entered weeks later. If this is set, the `--typed-late` comparison
   * skips the story.
   */
  onlyOnTheDay?: string
}

/** All stories, in the order in which they run within a day. Stories that change post holders run first. */
export const stories: Record<string, Entry> = {
  transfers: {story: transfersStory, onlyOnTheDay: 'An official who has left cannot sign in to type earlier work.'},
  merger: {story: mergerStory},
  'post changes': {story: postChangesStory, spansYears: true},
  disclosure: {story: disclosureStory},
  'anonymous complaints': {story: anonymousComplaintsStory},
  meetings: {story: meetingsStory, spansYears: true},
  'leave statements': {story: leaveStatementsStory},
  leave: {story: leaveStory},
  'sick leave': {story: sickLeaveStory},
  'October round': {story: salaryRoundStory('10-01')},
  'April round': {story: salaryRoundStory('04-01')},
  plan: {story: auditPlanStory},
  'winter audit': {story: auditStory('11-10', '12-10', '01-20')},
  'district round': {story: districtRoundStory},
  'follow-up rounds': {story: followUpRoundStory},
  'summer audit': {story: auditStory('06-10', '07-20', '09-01')},
  'annual report': {story: annualReportStory},
  quality: {story: qualityStory, spansYears: true},
  charter: {story: charterAndIndependenceStory, spansYears: true},
  'chief auditor duties': {story: auditorDutiesStory('chiefAuditor'), spansYears: true},
  'auditor duties': {story: auditorDutiesStory('auditor'), spansYears: true},
  development: {story: developmentStory},
  decorations: {story: decorationsStory, spansYears: true},
  agreements: {story: agreementsStory},
  ethics: {story: ethicsStory},
  pmqa: {story: pmqaStory},
  centre: {story: complaintCentreStory, spansYears: true},
  complaint: {story: complaintStory},
  control: {story: internalControlStory, spansYears: true},
  'risk plan': {story: riskPlanStory, spansYears: true},
  privacy: {story: privacyStory},
  employees: {story: employeesStory},
  operating: {story: administratorStory},
}

export const includesAllStories = (names: string[]): boolean =>
  Object.keys(stories).every((name) => names.includes(name))
