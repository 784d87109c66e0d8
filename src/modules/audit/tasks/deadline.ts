import type {Task} from '#services/tasks'

/** An auditor's task in his calendar. Most may be of an audit that is not announced, so they do not even lead to it. */
export function auditDeadline({label, about}: Task) {
  if (about?.key === 'myWork.stage.response') return {label: {key: 'calendar.audit.response'}}
  if (label.key === 'myWork.reply') return {label: {key: 'calendar.audit.reply'}}
  return label.key === 'followUp.tile.overdue' ? {label} : {label: {key: 'calendar.task'}, href: '/'}
}
