type ResultKey = {subject: string; subjectId: string; ruleId: string; occurrence?: string}

/** Identifies a rule's result for one record, whether or not the result is stored. */
export const formatResultKey = ({subject, subjectId, ruleId, occurrence}: ResultKey): string =>
  `${subject} ${subjectId} ${ruleId} ${occurrence ?? ''}`.trimEnd()
