import type {Task} from '#services/tasks'

/**
 * An auditor's task in his calendar. The days of an engagement stand there from the schedule. A procedure may be of an
 * audit that is not announced, so it does not even lead to its engagement.
 */
export function auditDeadline({label, about}: Task) {
  if (about.key === 'myWork.stage.response') return {label: {key: 'calendar.audit.response'}}
  if (label.key === 'myWork.reply') return {label: {key: 'calendar.audit.reply'}}
  return ['myWork.procedure', 'myWork.tort', 'myWork.ordered'].includes(label.key)
    ? {label: {key: 'calendar.task'}, href: '/'}
    : null
}
