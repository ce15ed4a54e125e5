namespace Tomada.Ledger;

/// <summary>
/// The part of <see cref="ReasonMessages"/> about members, evidence, stations and clearing.
/// </summary>
internal static class CompanyMessages
{
    private static readonly ReasonTexts[] s_membership =
    [
        new(ReasonCode.NotVotedOn,
            "{field}: {kind} não vai a votos",
            "A {kind} change is not put to a vote. The company that it concerns must submit it.",
            "Uma mudança do tipo {kind} não vai a votação. A própria empresa deve enviá-la."),
        new(ReasonCode.KeyWaits,
            "key: outra chave desta empresa espera pela sua vez",
            "An earlier key rotation of this company is still pending. Wait until it has "
            + "finished, or cancel it with 'tomada keys cancel'.",
            "Uma troca de chave desta empresa ainda está pendente. Aguarde o fim dela ou cancele-a "
            + "com 'tomada keys cancel'."),
        new(ReasonCode.LeavesAlready,
            "ela já espera por quem fica",
            "This company has already asked to leave. Wait until the remaining members are "
            + "ready.",
            "Esta empresa já pediu para sair. Aguarde até que os demais membros estejam prontos."),
        new(ReasonCode.NoQuorumYet,
            "proposal: nenhum quórum a apoia",
            "The proposal does not have a quorum of votes yet. Wait until more members have "
            + "voted for it.",
            "A proposta ainda não tem quórum. Aguarde os votos de mais membros."),
        new(ReasonCode.NoMemberAfter,
            "proposal: {company} não é membro depois dela",
            "{company} would not be a member after this change, so it cannot report that it is "
            + "ready. No action is needed.",
            "{company} não seria membro após esta mudança e não pode informar que está pronta. "
            + "Nenhuma ação é necessária."),
        new(ReasonCode.TipNotBefore,
            "tip: não é anterior a este bloco",
            "The readiness report names a block that does not exist yet. Send it again with the "
            + "latest block.",
            "O aviso de prontidão cita um bloco que ainda não existe. Envie-o novamente com o "
            + "bloco mais recente."),
        new(ReasonCode.TipOfOther,
            "tip: o bloco {height} é {tip}",
            "The readiness report has the wrong hash for block {height}, which is {tip}. Check "
            + "the node's chain with 'tomada doctor --chain'.",
            "O aviso de prontidão tem o hash errado para o bloco {height}, que é {tip}. Verifique "
            + "a cadeia do nó com 'tomada doctor --chain'."),
        new(ReasonCode.TipTooOld,
            "tip: tem {ageMs} ms; {mostMs} ms são permitidos",
            "The readiness report names a block that is {ageMs} ms old, and the limit is "
            + "{mostMs} ms. Wait until the node has caught up.",
            "O aviso de prontidão cita um bloco de {ageMs} ms atrás, e o limite é {mostMs} ms. "
            + "Aguarde o nó se atualizar."),
        new(ReasonCode.NotMember,
            "company: {company} não é membro",
            "{company} is not a member of the network. Check the ID with 'tomada network "
            + "status'.",
            "{company} não é membro da rede. Confira a lista de membros."),
        new(ReasonCode.MembersOutOfRange,
            "{count} membros não estão entre 1 e {most}",
            "The change would leave the network with {count} members. A network must have "
            + "between 1 and {most}.",
            "A rede ficaria com {count} membros. Ela precisa ter de 1 a {most}."),
        new(ReasonCode.MemberAlready,
            "member: {company} já é membro",
            "{company} is already a member. A new company needs an ID of its own.",
            "{company} já é membro da rede."),
        new(ReasonCode.MemberWithOtherKey,
            "member: {company} foi membro com outra chave de identidade",
            "{company} was a member before, with a different identity key. Join with that key, "
            + "or ask the members to vote for new keys ('tomada keys replace').",
            "{company} já foi membro, com outra chave de identidade. Entre com aquela chave ou "
            + "peça aos membros que votem em novas chaves ('tomada keys replace')."),
        new(ReasonCode.MemberKeyTaken,
            "member: {company} tem a mesma chave de identidade ou TLS",
            "{company} already uses this identity key or TLS key. Create new keys for the "
            + "joining company with 'tomada init'.",
            "{company} já usa esta chave de identidade ou de TLS. Crie novas chaves para a empresa "
            + "que está entrando com 'tomada init'."),
        new(ReasonCode.VotingKeyUsed,
            "member: a sua chave de voto já foi usada",
            "The joining company's voting key has been used in this network before. Create a "
            + "new voting key and try again.",
            "A chave de votação da nova empresa já foi usada nesta rede. Crie outra e tente "
            + "novamente."),
        new(ReasonCode.KeyTaken,
            "key: ela é ou foi de alguém neste livro-razão",
            "The new key is or was in use in this network. Create another key and try again.",
            "A nova chave está ou já esteve em uso nesta rede. Crie outra e tente novamente."),
        new(ReasonCode.NoProposal,
            "proposal: nenhuma com este id está aberta",
            "No open proposal has this ID. List the open ones with 'tomada network proposals'.",
            "Esta proposta já foi decidida ou expirou. Recarregue a página."),
        new(ReasonCode.MemberNotSigned,
            "member: não está assinado pela sua própria chave de identidade",
            "The joining company's record is not signed with its own identity key. Ask the "
            + "company to join again.",
            "O registro da nova empresa não está assinado com a chave de identidade dela. Peça que "
            + "ela solicite a entrada novamente."),
        new(ReasonCode.ProposalsExceeded,
            "{own} propostas de {company} e {open} ao todo estão abertas",
            "Too many proposals are open: {own} from {company} and {open} in total. Wait until "
            + "one is decided or expires.",
            "Há propostas demais em aberto: {own} de {company} e {open} no total. Aguarde até que "
            + "uma delas seja decidida ou expire."),
        new(ReasonCode.KeyNotProven,
            "key: a chave nova não assinou por si",
            "The key rotation is not signed with the new key. Start it again with 'tomada keys "
            + "rotate'.",
            "A troca de chave não está assinada com a nova chave. Recomece com 'tomada keys "
            + "rotate'."),
        new(ReasonCode.RulesVersion,
            "version: {asked} não segue {version}",
            "The vote is for version {asked} of the rules, but it must be for the version after "
            + "{version}. Check the current rules and vote again.",
            "O voto é para a versão {asked} das regras, mas a versão em vigor é a {version}. "
            + "Confira as regras atuais e vote novamente."),
        new(ReasonCode.ClockOnlySimulated,
            "clockFactor: só 1 numa rede que não é simulada",
            "Only a simulated network can change the speed of its clock. Set the clock factor "
            + "to 1.",
            "Só uma rede simulada pode mudar a velocidade do relógio. Defina o fator do relógio "
            + "como 1."),
        new(ReasonCode.EditionSkipped,
            "edition: {asked} não segue {edition}",
            "The network cannot move from edition {edition} to edition {asked}. Raise it one "
            + "edition at a time with 'tomada network upgrade'.",
            "A rede não pode passar da edição {edition} para a {asked}. Avance uma edição por "
            + "vez."),
    ];

    private static readonly ReasonTexts[] s_evidence =
    [
        new(ReasonCode.VotesInHarmony,
            "evidence: os votos não se contradizem",
            "The two votes do not conflict, so they prove no fault. Submit two conflicting "
            + "votes of one member.",
            "Os dois votos não se contradizem e não provam nenhuma irregularidade. Envie dois "
            + "votos conflitantes de um mesmo membro."),
        new(ReasonCode.GuiltKnown,
            "evidence: {guilt} já está no livro-razão",
            "This proof is already on the ledger: {guilt}. No action is needed.",
            "Esta prova já está no livro-razão: {guilt}. Nenhuma ação é necessária."),
        new(ReasonCode.GuiltsExceeded,
            "evidence: já há provas bastantes contra {company} no livro-razão",
            "The ledger already holds the maximum number of proofs against {company}. Vote to "
            + "suspend or remove the member instead.",
            "O livro-razão já tem o número máximo de provas contra {company}. Vote pela suspensão "
            + "ou remoção do membro."),
        new(ReasonCode.NoVotingKeyThen,
            "evidence: {company} não tinha chave de voto nessa altura",
            "{company} had no voting key at the height of these votes. Check the company and "
            + "the height in the evidence.",
            "{company} não tinha chave de votação no bloco desses votos. Confira a empresa e o "
            + "bloco na prova."),
        new(ReasonCode.NeverItsKey,
            "identityKey: {company} nunca teve esta chave",
            "{company} has never used this identity key. Check the company and the key in the "
            + "evidence.",
            "{company} nunca usou esta chave de identidade. Confira a empresa e a chave na prova."),
        new(ReasonCode.VotesOfOtherNetwork,
            "evidence: os votos são de outra rede",
            "The votes belong to another network. Submit the evidence there.",
            "Os votos pertencem a outra rede. Envie a prova para ela."),
        new(ReasonCode.HeadsOfOtherNetwork,
            "evidence: as cabeças são de outra rede",
            "The checkpoints belong to another network. Submit the evidence there.",
            "Os checkpoints pertencem a outra rede. Envie a prova para ela."),
        new(ReasonCode.HeadsInHarmony,
            "evidence: as cabeças não se contradizem",
            "The two checkpoints do not conflict, so they prove no fault. Submit two "
            + "conflicting checkpoints of one member.",
            "Os dois checkpoints não se contradizem e não provam nenhuma irregularidade. Envie "
            + "dois checkpoints conflitantes de um mesmo membro."),
        new(ReasonCode.FirstNotSigned,
            "evidence: a primeira não está assinada por esta chave",
            "The first message in the evidence is not signed with the accused member's key. "
            + "Submit it exactly as it was received.",
            "A primeira mensagem da prova não está assinada com a chave do membro acusado. Envie-a "
            + "exatamente como foi recebida."),
        new(ReasonCode.SecondNotSigned,
            "evidence: a segunda não está assinada por esta chave",
            "The second message in the evidence is not signed with the accused member's key. "
            + "Submit it exactly as it was received.",
            "A segunda mensagem da prova não está assinada com a chave do membro acusado. Envie-a "
            + "exatamente como foi recebida."),
    ];

    private static readonly ReasonTexts[] s_stations =
    [
        new(ReasonCode.NotOwn,
            "{field}: {id} não é de quem envia",
            "The {field} {id} belongs to another company. Use an ID that starts with your own "
            + "company ID.",
            "{id} pertence a outra empresa. Use um ID que comece com o ID da sua empresa."),
        new(ReasonCode.NotPublished,
            "{field}: {id} não está no livro-razão",
            "The {field} {id} is not on the ledger. Check the ID, or publish it first.",
            "{id} não está publicado. Confira o ID ou publique-o primeiro."),
        new(ReasonCode.ZoneOfBookedSite,
            "timeZone: continua {zone} enquanto um EVSE de lá tem reservas",
            "The location's time zone cannot change from {zone} while it has reservations. Stop "
            + "offering its EVSEs, and publish it again after the last reservation has ended.",
            "O fuso horário do local não pode deixar de ser {zone} enquanto houver reservas. "
            + "Suspenda as novas reservas e altere-o depois que a última terminar."),
        new(ReasonCode.ZonesOfOtherVersion,
            "timeZones: é permitida a versão {version}",
            "The tariff names a version of the time zone data that this network does not use. "
            + "Set timeZones to {version}.",
            "A tarifa cita uma versão dos fusos horários que esta rede não usa. Defina timeZones "
            + "como {version}."),
        new(ReasonCode.NeedsCurrent,
            "restrictions: as leituras de uma estação não dizem a corrente",
            "The tariff depends on the charging current, which meter readings do not include. "
            + "Remove min_current and max_current, or restrict by power instead.",
            "A tarifa depende da corrente de recarga, que as medições não incluem. Remova "
            + "min_current e max_current ou restrinja pela potência."),
        new(ReasonCode.OfferOutOfRange,
            "validUntil: {until} não está nos 30 dias depois de {now}",
            "The availability cannot end at {until}. Choose a time within 30 days after {now}.",
            "A disponibilidade não pode terminar em {until}. Escolha uma data até 30 dias depois "
            + "de {now}."),
        new(ReasonCode.ConnectorsUnordered,
            "connectors: o número {number} não é crescente",
            "Connector {number} is listed twice or out of order. List each connector once, in "
            + "ascending order.",
            "O conector {number} está repetido ou fora de ordem. Informe cada conector uma vez, em "
            + "ordem crescente."),
        new(ReasonCode.EvseCannotMove,
            "location: {evse} fica em {location} e não pode mudar",
            "The EVSE {evse} belongs to the location {location} and cannot be moved. Publish it "
            + "under a new ID at the new location.",
            "O ponto de recarga {evse} pertence ao local {location} e não pode ser transferido. "
            + "Cadastre-o com outro ID no novo local."),
        new(ReasonCode.EvseWithdrawn,
            "evse: {evse} foi retirado",
            "The EVSE {evse} has been withdrawn. Publish it again with 'tomada company "
            + "put-evse' first.",
            "O ponto de recarga {evse} foi removido. Cadastre-o novamente primeiro."),
        new(ReasonCode.HoursReversed,
            "hours: o minuto {from} a {until} de {day} termina antes de começar; "
            + "pela meia-noite são dois dias",
            "The opening hours for {day} run from minute {from} to minute {until}, so they do "
            + "not end after they start. Split hours that cross midnight into two days.",
            "O horário de funcionamento de {day} vai do minuto {from} ao minuto {until} e não "
            + "termina depois de começar. Divida em dois dias os horários que passam da "
            + "meia-noite."),
        new(ReasonCode.TariffInUse,
            "tariff: {tariff} é o preço em {count} EVSEs",
            "The tariff {tariff} is still in use (EVSEs: {count}). Give those EVSEs another "
            + "tariff, or withdraw them. A withdrawn EVSE counts until its last trips have left "
            + "the ledger, days after they ended.",
            "A tarifa {tariff} ainda está em uso (pontos de recarga: {count}). Atribua outra "
            + "tarifa a esses pontos. Um ponto removido conta por mais alguns dias."),
        new(ReasonCode.SiteInUse,
            "location: {site} tem {count} EVSEs; sai com o último deles",
            "The location {site} is still in use (EVSEs: {count}). Withdraw its EVSEs. The "
            + "location is removed with the last one.",
            "O local {site} ainda está em uso (pontos de recarga: {count}). Remova os pontos de "
            + "recarga. O local é removido junto com o último."),
    ];

    private static readonly ReasonTexts[] s_clearing =
    [
        new(ReasonCode.NoCdr,
            "session: não tem CDR no livro-razão",
            "The ledger's current state has no CDR for this session. The session is still "
            + "running, was settled too long ago, or has another ID. Check with 'tomada company "
            + "cdrs'.",
            "A sessão ainda está em andamento ou foi liquidada há muito tempo."),
        new(ReasonCode.CdrOfOther,
            "session: a sua empresa é {home}",
            "Only {home}, the eMSP that owes this CDR, can accept or dispute it.",
            "Somente {home}, que deve este CDR, pode aceitá-lo ou contestá-lo."),
        new(ReasonCode.CdrInOtherState,
            "session: o seu CDR está {state}, não {needed}",
            "The CDR is {state}, and this step needs a CDR that is {needed}. Check it with "
            + "'tomada company cdrs'.",
            "A situação do CDR é '{state}', e esta etapa exige '{needed}'. Confira com 'tomada "
            + "company cdrs'."),
        new(ReasonCode.OnlyMembersClose,
            "só um membro fecha um período",
            "Only a current member can close a settlement period. Ask a member to close it.",
            "Somente um membro da rede pode fechar um período."),
        new(ReasonCode.PeriodNotOpen,
            "period: está {state}",
            "The period is already {state}. Find the open period with 'tomada company money'.",
            "O período já foi fechado. Recarregue a página."),
        new(ReasonCode.LastPeriod,
            "period: nenhum outro pode vir depois dele",
            "This is the last period number that the ledger supports, so the period cannot be "
            + "closed.",
            "Este é o último número de período que o livro-razão aceita, e o período não pode ser "
            + "fechado."),
        new(ReasonCode.PeriodTooSoon,
            "period: {period} pode ser fechado a partir de {from}; muitos foram fechados antes",
            "Period {period} cannot be closed before {from}, because too many periods were "
            + "closed recently. Try again after that time.",
            "O período {period} não pode ser fechado antes de {from}, porque muitos períodos foram "
            + "fechados recentemente. Tente novamente depois desse horário."),
        new(ReasonCode.OtherReference,
            "referenceHash: o devedor informou {reference}…",
            "The reference hash differs from the one that the debtor reported, which starts "
            + "with {reference}. Confirm with 'tomada company confirm-payment REFERENCE', which "
            + "uses the reported hash.",
            "O hash da referência difere do informado pela devedora, que começa com {reference}. "
            + "Confirme com 'tomada company confirm-payment REFERENCE', que usa o hash informado."),
        new(ReasonCode.PeriodUnknown,
            "period: {period} não está no livro-razão",
            "Period {period} has not started, or was settled too long ago. Check the number "
            + "with 'tomada company money'.",
            "O período {period} ainda não começou ou foi liquidado há muito tempo."),
        new(ReasonCode.PaymentUnknown,
            "number: o período {period} tem {count} pagamentos",
            "Period {period} has no payment with this number (payments: {count}). List the open "
            + "payments with 'tomada company money'.",
            "O período {period} não tem um pagamento com este número (pagamentos: {count}). Liste "
            + "os pagamentos em aberto com 'tomada company money'."),
        new(ReasonCode.PaymentOfOther,
            "number: essa palavra é de {company}",
            "Only {company} can take this step for this payment. The debtor reports a payment "
            + "or withdraws its report, and the creditor confirms or denies it.",
            "Somente {company} pode realizar esta etapa. A devedora informa o pagamento, e a "
            + "credora o confirma ou contesta."),
        new(ReasonCode.PaymentInOtherState,
            "number: o pagamento está {state}, não {needed}",
            "The payment is {state}, and this step needs a payment that is {needed}. Check the "
            + "open payments with 'tomada company money'.",
            "A situação do pagamento é '{state}', e esta etapa exige '{needed}'. Recarregue a "
            + "página."),
        new(ReasonCode.DebtorIsCreditor,
            "debtor: {company} não pode dever a si mesma",
            "{company} cannot set a credit limit for itself. Name another member.",
            "{company} não pode definir um limite de crédito para si mesma. Escolha outra "
            + "empresa."),
        new(ReasonCode.LimitCurrenciesExceeded,
            "currency: {company} tem limites em {count} outras, o máximo possível",
            "You have already set credit limits for {company} in {count} currencies, which is "
            + "the maximum. Remove one first.",
            "Você já definiu limites para {company} em {count} moedas, que é o máximo. Remova um "
            + "deles primeiro."),
        new(ReasonCode.CreditorLimitExceeded,
            "{creditor} deixa {company} dever-lhe {limit}; já deve {owed}, e mais {asked} são "
            + "demais",
            "{company} owes {creditor} {owed}, including reservations. Another {asked} would "
            + "exceed the credit limit of {limit} that {creditor} has set. Settle the debt, or "
            + "choose another operator's EVSE.",
            "{company} deve {owed} a {creditor}, incluindo reservas. Mais {asked} ultrapassariam o "
            + "limite de crédito de {limit} definido por {creditor}. Quite a dívida ou escolha um "
            + "ponto de outra operadora."),
        new(ReasonCode.NothingToDispute,
            "session: ninguém deve nada por ela",
            "No company owes another anything under this ID, so there is nothing to dispute. "
            + "Check the ID with 'tomada company cdrs'.",
            "Não há valor devido, por isso não há o que contestar."),
        new(ReasonCode.AdmittedOutOfRange,
            "admitted: {admitted} não está entre 0 e menos de {total}",
            "You cannot admit {admitted} of a charge of {total}. Admit zero or more, less than "
            + "the total, in the same currency.",
            "Não é possível reconhecer {admitted} de uma cobrança de {total}. Informe zero ou um "
            + "valor menor que o total, na mesma moeda."),
        new(ReasonCode.AdmittedBefore,
            "admitted: já é {admitted}, e só pode subir",
            "You have already admitted {admitted}. To change the dispute, admit a higher "
            + "amount.",
            "Você já reconheceu {admitted}. Para alterar a contestação, informe um valor maior."),
        new(ReasonCode.DisputedTooLate,
            "session: o período {period} acertou-a; podia ser contestada até {until}",
            "The charge was settled in period {period} and could be disputed only until "
            + "{until}. Contact the other company directly.",
            "A cobrança foi liquidada no período {period} e só podia ser contestada até {until}. "
            + "Fale diretamente com a outra empresa."),
        new(ReasonCode.NoDispute,
            "session: não está contestada",
            "This charge is not disputed. List the open disputes with 'tomada company money'.",
            "Esta cobrança não está contestada. Recarregue a página."),
        new(ReasonCode.DisputeHasEnded,
            "session: a sua contestação terminou, {state}",
            "The dispute has already ended ({state}) and cannot be changed, withdrawn or opened "
            + "again.",
            "A contestação já foi encerrada ({state}) e não pode ser alterada nem reaberta."),
        new(ReasonCode.DisputeDecided,
            "dispute: o prazo para falar dela terminou em {until}",
            "The deadline for this dispute passed at {until}. Check the result with 'tomada "
            + "company money'.",
            "O prazo desta contestação terminou em {until}. Recarregue a página para ver o "
            + "resultado."),
        new(ReasonCode.DisputeOfOther,
            "session: essa palavra é de {company}",
            "Only {company} can take this step. The debtor opens or withdraws a dispute, and "
            + "the creditor credits or upholds the charge.",
            "Somente {company} pode realizar esta etapa. A devedora abre ou retira a contestação, "
            + "e a credora a aceita ou mantém a cobrança."),
        new(ReasonCode.DisputeInOtherState,
            "session: a sua contestação está {state}, não {needed}",
            "The dispute is {state}, and this step needs a dispute that is {needed}. Check it "
            + "with 'tomada company money'.",
            "A situação da contestação é '{state}', e esta etapa exige '{needed}'. Recarregue a "
            + "página."),
        new(ReasonCode.PartyToDispute,
            "dispute: {company} não é membro, ou é parte nela",
            "{company} cannot vote on this, because it is one of the two parties or is not a "
            + "member. The other members decide.",
            "{company} não pode votar, porque é uma das partes ou não é membro da rede."),
        new(ReasonCode.PaymentsLate,
            "{company} tem pagamentos em atraso: {count}",
            "{company} has overdue payments ({count}). Its drivers can reserve at other "
            + "companies again after it has paid and reported them.",
            "{company} tem pagamentos vencidos ({count}). Seus motoristas voltam a reservar em "
            + "outras empresas quando ela fizer e informar esses pagamentos."),
        new(ReasonCode.PeriodStillNetted,
            "period: {period} ainda está sendo compensado; tente de novo em breve",
            "Period {period} is still being netted. Try again in a moment.",
            "O período {period} ainda está sendo compensado. Tente novamente em instantes."),
        new(ReasonCode.WriteOffByDebtor,
            "payment: {company} é a devedora; só os outros membros podem votar pela baixa",
            "{company} owes this payment, so only the other members can vote to write it off.",
            "{company} é a devedora, por isso somente os outros membros podem votar pela baixa."),
        new(ReasonCode.WriteOffTooEarly,
            "payment: a perda ainda pode ser dividida entre os credores; espere até que o atraso "
            + "dure um prazo de pagamento, o que não ocorre antes de {until}",
            "The payment cannot be written off yet, because its loss can still be shared among "
            + "the debtor's creditors. Check again after {until}, and vote on the shares once "
            + "they exist.",
            "Ainda não é possível dar baixa no pagamento, porque a perda pode ser dividida entre "
            + "as credoras. Verifique novamente depois de {until}."),
        new(ReasonCode.PeriodTooShort,
            "period: as regras fixam a duração dos períodos; {period} não pode ser fechado "
            + "manualmente antes de {from}",
            "Period {period} cannot be closed before {from}, because the network rules set a "
            + "period length. Wait until then, or vote for a shorter length.",
            "O período {period} não pode ser fechado antes de {from}, porque as regras da rede "
            + "definem sua duração. Aguarde ou proponha uma duração menor."),
        new(ReasonCode.AmountTooLarge,
            "priceCap: mais {asked} excedem o que o registro comporta para {company}",
            "Another {asked} would exceed the largest amount that the ledger can record for "
            + "{company}. Lower the price cap, or settle open debts first.",
            "Mais {asked} ultrapassariam o maior valor que o livro-razão pode registrar para "
            + "{company}. Reduza o custo máximo ou quite as dívidas em aberto."),
        new(ReasonCode.NoPaymentReport,
            "number: o pagamento {number} do período {period} não tem aviso a retirar",
            "Payment {number} of period {period} has no report to withdraw. Check the open "
            + "payments with 'tomada company money'.",
            "O pagamento {number} do período {period} não tem aviso de pagamento a retirar. "
            + "Recarregue a página."),
        new(ReasonCode.PeriodEndsWithMonth,
            "period: {period} fecha automaticamente quando o mês termina em {zone}",
            "Period {period} cannot be closed by hand, because the network settles by calendar "
            + "month. It closes automatically when the month ends in {zone}.",
            "O período {period} não pode ser fechado manualmente, porque a rede faz o acerto por "
            + "mês civil. Ele fecha automaticamente quando o mês termina em {zone}."),
        new(ReasonCode.TwoPeriodRules,
            "rules: periodMs e periodTimeZone não podem ser usados juntos",
            "The rules set both a period length (periodMs) and calendar months (periodTimeZone). "
            + "Turn one of them off and vote again.",
            "As regras definem tanto uma duração de período quanto meses civis. Desative uma das "
            + "duas opções e vote novamente."),
    ];

    public static IEnumerable<ReasonTexts> All =>
        [.. s_membership, .. s_evidence, .. s_stations, .. s_clearing];
}
