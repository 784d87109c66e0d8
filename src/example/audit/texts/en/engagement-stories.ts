export const stories = {
  remedyVerified: 'Evidence examined. The corrective action is complete',
  remedyClosed: 'Corrected in full, as recommended',
  twoYearsAgo: {
    embankment: {
      conclusion: 'The procurement complied with the regulations, but control of delivery dates is not yet adequate',
      order: 'Claim the penalty from the contractor and report the result',
      penaltyAction: 'Claim the penalty and set up a register',
      penaltyPaid: 'The contractor has paid the penalty in full',
      diaryAction: 'Remind the site supervisor and review the diary every week',
      diaryReviewed: 'The diary is now reviewed every week',
    },
    medicines: {
      conclusion: 'Purchases of medicines were mostly correct. Control of the medicine store could be improved',
      action: 'Exchange the medicines with the suppliers and set up warnings',
      exchanged: 'All 5 medicines have been exchanged',
    },
    disbursement: {
      conclusion: 'Payments were correct. The recovery of cash advances needs improvement',
      action: 'Press the borrowers and send reminders in advance',
      settled: 'All the advances have been settled',
    },
    relief: {
      conclusion: 'There are duplicate payments and unsettled advances, which need urgent correction',
      order: 'Recover the money and press for settlement of the emergency advances',
      recoveryAction: 'Recover the money from all 9 recipients',
      partlyRecovered: 'Six recipients have repaid',
      receiptsSeen: 'Examined the receipts for 6 repayments',
      vouchersAction: 'Press the districts to submit the vouchers',
      vouchersReasons: 'The districts are still correcting the documents for some items',
      partlySettled: 'The vouchers for 1 payment have been submitted',
      stillOutstanding: 'Two payments remain unsettled. A written reminder has been sent',
    },
    vehicles: {
      conclusion: 'Control of vehicle use is adequate. Repair costs should be assessed for value for money',
      verified: 'Repair costs are now recorded by vehicle, and one vehicle has been proposed for disposal',
      closed: 'Corrected',
    },
  },
  lastYear: {
    embankment: {
      conclusion:
        'Some works do not match the drawings, which was reported to the Governor at once. They must be repaired before the defects liability period ends',
      order: 'Have the contractor repair the works, and hold a fact-finding inquiry into those involved',
      repairAction: 'Have the contractor break out and recast both sections',
      partlyRepaired: 'The contractor has broken out one section',
      repairSeen: 'Inspected on site. One section has been repaired',
      extension: 'The Mekong is high and the site cannot be reached yet',
      formTitle: 'The site diary form omits details of machinery',
      formFinding: {
        found: 'The diary was written up every day, but its form has no space for the machinery in use',
        cause: 'The form has not been revised since it was introduced',
        effect: 'There is no evidence of the machinery on site when an extension is requested',
        advice: 'Add the type and number of machines to the form',
      },
      formAction: 'Revise the form',
      formInUse: 'The new form is in use',
    },
    medicines: {
      conclusion: 'The same medicines were bought repeatedly. Purchases must be planned for the whole year',
      order: 'Prepare an annual purchasing plan for medicines and report the result',
      planAction: 'Prepare an annual forecast of the medicines needed',
      planDrafted: 'The plan has been prepared and awaits approval',
      planInUse: 'The plan has been published and purchases now follow it',
      expiryTitle: 'Medicines close to expiry found in the store again',
      expiryAction: 'Set up warnings in the stock system',
      warningsSetUp: 'The warnings have been set up',
      expiryReopened: 'A further check found 2 more medicines close to expiry. The system gave no warning',
      priceReasons:
        'The specifications differ from those of the joint procurement, so the prices cannot be compared directly',
    },
    disbursement: {
      conclusion: 'Payments were mostly correct and on time',
      action: 'Obtain the original receipts for every payment request',
      received: 'All the original receipts have been received',
    },
    relief: {
      cancelled:
        'The auditee is engaged in flood relief. The Governor has agreed to postpone the audit until next year',
    },
  },
  auditTitle: (area: string) => area,
  additionalAudit: 'The Governor ordered an additional audit',
  thisYear: {
    embankment: {
      conclusion: 'The procurement complied with the regulations. The penalty for one late stage was not deducted',
      order: 'Claim the penalty from the contractor',
      found: 'Stage 2 was delivered 7 days late but was paid with no penalty deducted',
      effect: 'The government has not received 92,000 baht in penalties',
      amendment: {
        reason: 'A second look at the acceptance certificates shows that the late stage was stage 3',
        found: 'Stage 3 was delivered 7 days late but was paid with no penalty deducted',
      },
      answer: {
        reasons:
          'The delivery was late, but 2 of the days were lost to flooding on the site, so we consider that the penalty should cover only 5 days',
        action: 'Notify the contractor to pay the penalty',
        file: 'Site supervisor’s note.txt',
        reply:
          'There is no record that the contractor asked for an extension or was granted a reduction, so the penalty for 7 days stands',
      },
      diaryWithdrawn: 'The auditee has produced the complete original site diary',
    },
    medicines: {
      registerRequest: 'The register of purchase orders for medicines for the whole fiscal year',
      forecastRequest: 'The forecast of medicines and medical supplies needed',
    },
  },
  ordered: {
    cash: {
      opening: {
        title: 'Audit of cash custody and remittances to the Treasury',
        reason: 'The Governor ordered the audit because the cash custody committee had changed',
      },
      conclusion: 'All the cash is accounted for. Remittances and signatures need improvement',
      order: 'Appoint an officer to provide cover, and reserve members of the committee',
      coverAction: 'Appoint an officer to provide cover and check the balance every day',
      coverAppointed: 'The order appointing an officer to provide cover has been issued',
      reservesAction: 'Issue an order appointing reserve members',
      orderDrafted: 'The order has been drafted',
      signatureMissing: 'Examined the latest month’s reports. A signature is still missing for one day',
      handoverAction: 'Introduce a form for the handover of keys',
      handoverRecorded: 'The form has been introduced and all handovers are recorded',
      handoverVerified: 'Examined the records of the last two handovers. Both are complete',
      handoverClosed: 'Corrected in full',
    },
    womensFund: {
      opening: {
        title: 'Advice on controlling the debtors of the Women’s Development Fund',
        reason: 'The Provincial Chief of Community Development asked for advice, and the Governor agreed',
      },
      advice:
        'We advise keeping an aged register of debtors, sending reminders 15 days before the due date, separating the approval of loans from their collection, and reporting to the subcommittee every quarter',
    },
    electronicReceipts: {
      opening: {
        title: 'Audit of electronic receipts',
        reason: 'The Governor ordered the audit following observations by the Comptroller General’s Department',
      },
      usersRequest: 'The order naming the authorised users of the payment system',
      reportsRequest: 'The monthly reports of payments received by QR code and card terminal',
      reconciliationRequest: 'Evidence of the latest monthly bank reconciliation',
      accessAction: 'Revoke the access of both users and review access rights every quarter',
      cancellationAction: 'Require the head of the group to approve every cancellation',
    },
    boatFestival: {
      title: 'Audit of the contract for organising the Illuminated Boat Festival',
      reason: 'The Governor ordered the audit following a complaint to the Provincial Damrongtham Centre',
    },
    inventoryCheck: {
      title: 'Audit of the annual inventory check in Don Tan District',
      reason:
        'The Governor ordered the audit because no annual inventory check had been reported for two years running',
    },
    vehicles: {
      title: 'Audit of the use of official vehicles and fuel',
      reason: 'The Governor ordered the audit because fuel costs had risen sharply',
    },
  },
}
