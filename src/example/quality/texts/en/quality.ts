export const quality = {
  gaps: {
    charter: {
      gap: 'The charter is circulated only within the unit',
      remedy: 'Circulate the charter to every auditee',
    },
    review: {
      gap: 'Some working papers have no reviewer',
      remedy: 'Assign a reviewer to every engagement before the report is issued',
    },
    training: {
      gap: 'Some auditors have had less than 40 hours of training',
      remedy: 'Draw up individual training plans in the first quarter',
    },
    planning: {
      gap: 'The audit plan does not refer to the results of the risk assessment',
      remedy: 'Assess risks before preparing each year’s plan',
    },
    followUp: {
      gap: 'Recommendations are not followed up systematically',
      remedy: 'Keep a follow-up register and report every quarter',
    },
  },
  scoreReasons: {
    full: 'Fully applied, with evidence in the system',
    partial: 'Largely applied, with some omissions',
  },
  external: {
    assessorNames:
      'Mrs Suphawadi Siprasoet, Comptroller General’s Department\nMr Anucha Wongsawat, Comptroller General’s Department',
    verdict: 'Conforms with the standards',
    summary:
      'Internal audit largely conforms with the standards. Plans should be based on the risk assessment, and recommendations should be followed up systematically.',
  },
  selfAssessment: {
    verdict: 'Largely conforms with the standards',
    summary:
      'Conformance has improved since last year. The remaining gaps are in the improvement plan, each with an owner.',
  },
  improvement: {
    sameAsExternal: 'Matches the recommendation of the Comptroller General’s Department',
    verified: 'Documents examined; the action was carried out as planned',
    done: (remedy: string) => `Completed: ${remedy}`,
  },
  assessors: {
    assessedByUs: {
      name: 'Ms Kanlaya Phromdi',
      office: 'Yasothon Provincial Internal Audit Unit',
    },
    post: 'Chief Audit Executive',
    independent: {
      name: 'Mr Thiraphon Watthanakoson',
      office: 'Nakhon Phanom Provincial Internal Audit Unit',
      experience: 'Assessed the quality of internal audit in Sakon Nakhon and Bueng Kan provinces',
    },
    selectionReason: 'Has assessed two provinces and has no connection with Mukdahan Province',
  },
  sampleSeed: 'Mukdahan 2570',
}
