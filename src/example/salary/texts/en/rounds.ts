export const rounds = {
  tableSource: 'The table for the round of 1 October 2017 (the ceilings for government employees are invented)',
  remarks: {
    raisedByDepartment: 'The parent department orders the increase in this round',
    onStudyLeave: 'On study leave for the whole half-year',
  },
  screening: 'Approved the percentage increases as proposed by the secretariat',
  legalBasis: 'Civil Service Commission Regulation on Salary Increases, B.E. 2552 (2009)',
}
