// The tests share the only thread, and each takes an empty queue to mean that its nodes are idle.
[assembly: CollectionBehavior(CollectionBehavior.CollectionPerAssembly)]
