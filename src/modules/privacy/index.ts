// The personal data module: the record of processing activities, retention periods, data subject requests and data
// breaches.

import {canSome, type Module} from '#core'
import {defaultDeadlineLabel} from '#services/calendar'
import {withUnrecordedPeriodNote} from '#services/live-pages'
import {audienceWithPermission, defineDeadlineSource, defineTaskSource} from '#services/tasks'
import {processingActivities} from './activity/activity.store.ts'
import {breachStepOrder} from './breach/breach.invariants.ts'
import {breaches} from './breach/breach.store.ts'
import {breachSubject} from './breach/breach.ts'
import {createDeadlineListener} from './deadline.actions.ts'
import {documents} from './documents.ts'
import {processingActivitiesReport, yearlyPrivacyReport} from './live.store.ts'
import {privacyPath} from './privacy.ts'
import {privacyRecordsStartDateSource} from './records-begin.store.ts'
import {requestDateOrder} from './request/request.invariants.ts'
import {dataRequests} from './request/request.store.ts'
import {ownDataRequestLinks} from './request/request.ts'
import {breachRuleSubject, requestRuleSubject} from './rule-subject.store.ts'
import {dataRequestDeadlines, dataRequestTasks, furtherBreachNoticeTasks} from './tasks.ts'

export {retention} from './retention/index.ts'
export {traffic} from './traffic/index.ts'
export {trafficLogMiddleware} from './traffic/recorder.ts'

export const privacy: Module = {
  name: 'privacy',
  nav: [
    {
      label: 'privacy.title',
      href: privacyPath,
      group: 'governance',
      order: 4,
      shows: (ability) => canSome(ability, 'know', breachSubject),
    },
  ],
  pages: {under: ['duties'], read: async () => (await import('./routes.ts')).routes},
  lists: async () => (await import('./lists.ts')).lists,
  records: {...processingActivities.record, ...dataRequests.record, ...breaches.record},
  invariants: [requestDateOrder, breachStepOrder],
  listeners: (deps) => [createDeadlineListener(deps)],
  ruleSubjects: [requestRuleSubject, breachRuleSubject],
  calendar: {deadline: defaultDeadlineLabel},
  tasks: [
    defineDeadlineSource(audienceWithPermission('answer', 'DataRequest'), dataRequestDeadlines),
    defineTaskSource(audienceWithPermission('know', 'DataRequest'), dataRequestTasks),
    defineTaskSource(audienceWithPermission('edit', 'DataBreach'), furtherBreachNoticeTasks),
  ],
  panels: async (_deps, {actor}, {subject, id}) =>
    subject === 'Official' && id === actor.officialId ? [{view: 'privacy/_own', model: ownDataRequestLinks(id)}] : [],
  disposables: {
    'data-request': async () => (await import('./request/disposable.store.ts')).dataRequestDisposalOperations,
    'data-breach': async () => (await import('./breach/disposable.store.ts')).dataBreachDisposalOperations,
  },
  livePages: {
    'processing-record': processingActivitiesReport,
    'privacy-report': withUnrecordedPeriodNote(privacyRecordsStartDateSource, yearlyPrivacyReport),
  },
  documents,
}
