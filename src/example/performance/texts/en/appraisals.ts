export const appraisals = {
  actionPlan: {
    name: 'Work in the agency’s action plan completed on time',
    target: '90% of planned work',
  },
  service: {
    name: 'Services to the public and to agencies delivered within the standard time',
    target: '95% of requests received',
  },
  selfAssessment: 'I completed my regular work on time and helped other groups at the end of the fiscal year.',
  screeningOpinion:
    'The scores are consistent with the agencies’ results. Heads of agencies are to explain the reasons individually to anyone rated below Good.',
}
