export const orders = {
  subjectByKind: {
    relocate: 'Relocation of civil officials',
    promote: 'Promotion of civil officials',
    second: 'Secondment of a civil official',
    resign: 'Resignation of a civil official',
    salary: 'Salary adjustment of a civil official',
    renew: 'Renewal of a government employee’s contract',
    'end-contract': 'Termination of a government employee’s contract',
    'act-in': 'Appointment of an acting post holder',
    transfer: 'Transfer of a civil official from another department',
    retire: 'Retirement of civil officials',
    'probation-passed': 'Confirmation of a civil official after probation',
    'probation-failed': 'Discharge of a civil official who failed probation',
    cancel: 'Cancellation of an order',
    correct: 'Correction of an order',
  },
  powers: {
    instate: 'Sections 53, 57 and 59 of the Civil Service Act, B.E. 2551 (2008)',
    act: 'Section 68 of the Civil Service Act, B.E. 2551 (2008)',
    move: 'Sections 57 and 63 of the Civil Service Act, B.E. 2551 (2008)',
  },
  newcomers: {
    instated: {title: 'Ms', firstName: 'Phimchanok', surname: 'Simukda'},
    passed: {title: 'Mr', firstName: 'Thanakon', surname: 'Saengkhong'},
    failed: {title: 'Mr', firstName: 'Pakon', surname: 'Phupha'},
  },
  subjects: {
    instate: 'Appointment of a successful candidate in the competitive examination',
    actForChief: 'Appointment of an acting Chief of the Provincial Office',
    delegate: 'Delegation of the powers of the Chief of the Provincial Office',
    relocateAndAppoint: 'Relocation and appointment of civil officials',
    actInTreasurer: 'Appointment of an acting holder of the post of Provincial Treasurer',
    actForTreasurer: 'Assignment of a civil official to act for the Provincial Treasurer',
    salaryRound: (isApril: boolean, year: number) =>
      `Salary increase, round of 1 ${isApril ? 'April' : 'October'} ${year}`,
  },
}
