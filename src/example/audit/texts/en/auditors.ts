export const auditors = {
  training: {
    riskAssessment: 'Risk assessment for audit planning',
    management: 'Managing internal audit in the public sector',
    procurement: 'Auditing public procurement',
    reportWriting: 'Writing audit reports',
    informationSystems: 'Introduction to information systems audit',
  },
  duties: {
    procurement: 'Procurement officer of the Provincial Office',
    acceptance: 'Member of the acceptance committee for the renovation of the Provincial Hall',
  },
  trainingLeaveNote: 'Training in information systems audit',
  heads: {
    works: 'Mukdahan Chief of Public Works and Town Planning',
    health: 'Mukdahan Chief Medical Officer',
    disaster: 'Mukdahan Chief of Disaster Prevention and Mitigation',
  },
}
