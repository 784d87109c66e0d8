export const courses = {
  titles: {
    teamwork: 'Teamwork across agencies',
    dataAnalysis: 'Data analysis for decision-making',
  },
  audience: 'Civil officials in knowledge worker and general positions',
  aimsOfYear:
    'Close the competency gaps found in appraisals, mainly through learning on the job, and have individual development plans in every agency',
  activities: {
    coaching: 'Monthly coaching by the line manager',
    course: 'Attend a course of the Office of the Civil Service Commission and apply it to the monthly report',
    progress: 'Started as planned',
  },
}
