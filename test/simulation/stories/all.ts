// The list of all stories.
import type {Story} from '../office.ts'
import {agreements} from './agreements.ts'
import {audit} from './audit.ts'
import {auditorDuties, charterAndIndependence} from './audit-unit.ts'
import {centre} from './centre.ts'
import {complaint} from './complaint.ts'
import {control} from './control.ts'
import {decorations} from './decorations.ts'
import {development} from './development.ts'
import {employees} from './employees.ts'
import {ethics} from './ethics.ts'
import {leave, leaveStatements, sickLeave} from './leave.ts'
import {meetings} from './meetings.ts'
import {merger} from './merger.ts'
import {anonymousComplaints, disclosure} from './openness.ts'
import {operating} from './operating.ts'
import {annualReport, plan} from './plan.ts'
import {pmqa} from './pmqa.ts'
import {postChanges} from './post-changes.ts'
import {privacy} from './privacy.ts'
import {quality} from './quality.ts'
import {riskPlan} from './risk-plan.ts'
import {round} from './salary.ts'
import {transfers} from './transfers.ts'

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
  transfers: {story: transfers, onlyOnTheDay: 'An official who has left cannot sign in to type earlier work.'},
  merger: {story: merger},
  'post changes': {story: postChanges, spansYears: true},
  disclosure: {story: disclosure},
  'anonymous complaints': {story: anonymousComplaints},
  meetings: {story: meetings, spansYears: true},
  'leave statements': {story: leaveStatements},
  leave: {story: leave},
  'sick leave': {story: sickLeave},
  'October round': {story: round('10-01')},
  'April round': {story: round('04-01')},
  plan: {story: plan},
  'winter audit': {story: audit('11-10', '12-10', '01-20')},
  'summer audit': {story: audit('06-10', '07-20', '09-01')},
  'annual report': {story: annualReport},
  quality: {story: quality, spansYears: true},
  charter: {story: charterAndIndependence, spansYears: true},
  'chief auditor duties': {story: auditorDuties('chiefAuditor'), spansYears: true},
  'auditor duties': {story: auditorDuties('auditor'), spansYears: true},
  development: {story: development},
  decorations: {story: decorations, spansYears: true},
  agreements: {story: agreements},
  ethics: {story: ethics},
  pmqa: {story: pmqa},
  centre: {story: centre, spansYears: true},
  complaint: {story: complaint},
  control: {story: control, spansYears: true},
  'risk plan': {story: riskPlan, spansYears: true},
  privacy: {story: privacy},
  employees: {story: employees},
  operating: {story: operating},
}

export const playsAllStories = (names: string[]): boolean => Object.keys(stories).every((name) => names.includes(name))
