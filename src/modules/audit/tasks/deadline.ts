import {defaultDeadlineLabel} from '#services/calendar'
import type {Task} from '#services/tasks'

/**
 * Converts an auditor's task to a calendar entry. A task that may concern an unannounced audit neither names the audit
 * nor links to it.
 */
export function auditTaskToCalendarEntry(task: Task) {
  const {label, about, isAboutPublic} = task
  if (label.key === 'myWork.reply') return {label: {key: 'calendar.audit.reply'}}
  const named = defaultDeadlineLabel(task)
  if (!named) return {label: {key: 'calendar.task'}, href: '/'}
  if (about?.key === 'myWork.stage.response') return {...named, label: {key: 'calendar.audit.response'}}
  return isAboutPublic ? named : {...named, href: '/'}
}
