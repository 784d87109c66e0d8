export const compliance = {
  retirementInstruction: 'Check against the personnel record card and correct the retirement date',
  lateProbation: {
    explanation:
      'The chair of the evaluation committee has moved to another province, and a new committee is being appointed',
    evidence: 'The order reassigning the chair of the evaluation committee',
  },
  ownRuleInstrument: 'A target of the Provincial Internal Audit Unit',
}
